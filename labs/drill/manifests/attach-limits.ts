/* Finds the CSINode whose limit on attached volumes could keep a pod off a node. */
import type { KubeObject, PodSpec, StatefulSet } from '../../cluster/api/index.ts';
import { formatWorkload } from '../../designer/workloads.ts';
import { listScalers } from './autoscalers.ts';
import { classesOf, type Claim } from './claims.ts';
import { nameOf, WORKLOAD_KINDS, type Inventory } from './inventory.ts';

interface NodeDrivers {
  readonly drivers?: readonly { name?: string; allocatable?: { count?: number } }[];
}

export function findAttachLimit(
  claims: readonly Claim[],
  inventory: Inventory,
): KubeObject | undefined {
  const nodes = inventory.list('CSINode').map(({ object }) => object);
  if (nodes.length === 0 || claims.length === 0) return undefined;
  const volumes = countVolumes(inventory);
  const used = new Set(claims.map((claim) => driverOf(claim, inventory)));
  return nodes.find(({ spec }) =>
    (spec as NodeDrivers | undefined)?.drivers?.some(
      ({ allocatable, name }) =>
        volumes > (allocatable?.count ?? Infinity) && (used.has(name) || used.has(undefined)),
    ),
  );
}

/** Undefined if it could be any driver, as with an existing volume or a migrated in-tree plugin. */
function driverOf(claim: Claim, inventory: Inventory): string | undefined {
  const [only, second] = classesOf(claim, inventory);
  if (second || inventory.list('PersistentVolume').length > 0) return undefined;
  return only?.provisioner?.startsWith('kubernetes.io/') ? undefined : only?.provisioner;
}

/** An upper bound: every pod is on one node, and all their volumes have the same driver. */
function countVolumes(inventory: Inventory): number {
  const scalers = listScalers(inventory);
  const counts = inventory.list(...WORKLOAD_KINDS).map(({ object }) => {
    if (object.kind === 'Pod') return countMounted(object.spec as PodSpec | undefined, 1);
    const spec = (object.spec ?? {}) as Partial<StatefulSet['spec']>;
    const minimum = scalers.get(formatWorkload(nameOf(object)))?.minReplicas;
    const replicas = Math.max(0, minimum ?? spec.replicas ?? 1);
    const templates = spec.volumeClaimTemplates?.length ?? 0;
    return replicas * templates + countMounted(spec.template?.spec, replicas);
  });
  const absent = inventory.absent.map(({ pod, replicas }) => countMounted(pod, replicas));
  return [...counts, ...absent].reduce((sum, count) => sum + count, 0);
}

function countMounted(pod: Partial<PodSpec> | undefined, replicas: number): number {
  const count = (source: string): number =>
    (pod?.volumes ?? []).filter((volume) => source in volume).length;
  return count('persistentVolumeClaim') + replicas * count('ephemeral');
}
