/* Reads where the pods are in a dump of a running cluster. */
import {
  claimNamesOf,
  type ClaimSpec,
  type KubeObject,
  type Pod,
  type StatefulSet,
} from '../../cluster/api/index.ts';
import { controllerOf } from '../../cluster/client/controller/ownership.ts';
import {
  formatWorkload,
  type RunningWorkload,
  type WorkloadName,
} from '../../designer/workloads.ts';
import { isShared } from './claims.ts';
import { printable } from './documents.ts';
import { nameOf, type Entry, type Inventory } from './inventory.ts';
import { selects } from './pod-rules.ts';

export const ALREADY_PLACED =
  'Its pods are already on nodes, so the drill checks that placement, but not its recovery.';

const NO_STATUS =
  'Some of these pods have no `status`, and were counted as ready. Keep `status` in the dump.';
const ZONE_LABELS = ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone'];

/** By the result of `formatWorkload`. */
export function readDump(inventory: Inventory): Map<string, RunningWorkload> {
  const groups = new Map<string, Entry[]>();
  for (const entry of inventory.list('Pod').filter(isLongRunning)) {
    const root = findRoot(entry.object, inventory);
    const { selector } = specOf(root, inventory);
    // A controller releases a pod that it no longer selects.
    if (selector && !selects(selector, entry.object.metadata.labels)) continue;
    const group = groups.get(formatWorkload(root)) ?? [];
    groups.set(formatWorkload(root), group);
    group.push(entry);
  }
  const running = new Map([...groups].map(([what, pods]) => [what, describe(pods, inventory)]));
  for (const { object, status } of inventory.list('Deployment', 'StatefulSet')) {
    const name = nameOf(object);
    // A live workload has no pods if a quota refuses them, but generators also print a zero.
    const isLive =
      status?.['observedGeneration'] ?? (groups.size > 0 && status?.['replicas'] === 0);
    const isEmpty = Boolean(isLive) && !status?.['replicas'];
    if (!(status?.['replicas'] || isEmpty) || running.has(formatWorkload(name))) continue;
    const { replicas: desired = 1 } = specOf(name, inventory);
    const unknown = { workload: clean(name), desired, hasNodes: false, hasVolumes: false };
    running.set(formatWorkload(name), isEmpty ? { ...unknown, pods: [] } : unknown);
  }
  return new Map([...running].filter(([, { desired }]) => desired > 0));
}

/** The workload that a pod or ReplicaSet is part of, whether or not the dump includes it. */
export function findRoot(object: KubeObject, inventory: Inventory): WorkloadName {
  const { namespace } = nameOf(object);
  const owner = controllerOf(object);
  if (!owner || !['Pod', 'ReplicaSet'].includes(object.kind)) return nameOf(object);
  const { kind = '', name = '' } = owner;
  if (object.kind === 'Pod' && kind === 'ReplicaSet') {
    const set = inventory.find(kind, namespace, name);
    if (set) return findRoot(set.object, inventory);
    const suffix = `-${object.metadata.labels?.['pod-template-hash']}`;
    const selecting = (): string | undefined =>
      inventory
        .list('Deployment')
        .map((one) => nameOf(one.object))
        .filter((one) => one.namespace === namespace)
        .find((one) => selects(specOf(one, inventory).selector, object.metadata.labels))?.name;
    const deployment = name.endsWith(suffix) ? name.slice(0, -suffix.length) : selecting();
    if (deployment) return { kind: 'Deployment', namespace, name: deployment };
  }
  return { kind, namespace, name };
}

export function isStatic(pod: KubeObject): boolean {
  const isMirror = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  return isMirror || controllerOf(pod)?.kind === 'Node';
}

/** True if a pod has finished, been evicted or is terminating. */
export function isOver({ object, status }: Entry): boolean {
  const phase = status?.['phase'];
  return phase === 'Succeeded' || phase === 'Failed' || Boolean(object.metadata.deletionTimestamp);
}

function isLongRunning({ object, status }: Entry): boolean {
  const { metadata, spec } = object as Pod;
  // A handwritten pod can name its node too, but has no status, UID or owner.
  const isLive = status?.['phase'] ?? (spec?.nodeName && (metadata.uid ?? controllerOf(object)));
  return (
    Boolean(isLive && spec) && !isStatic(object) && (spec.restartPolicy || 'Always') === 'Always'
  );
}

function describe(entries: readonly Entry[], inventory: Inventory): RunningWorkload {
  const root = findRoot(entries[0]!.object, inventory);
  const active = entries.filter((entry) => !isOver(entry));
  if (active.some(({ status }) => !status?.['phase'])) {
    // It has its own name, because allowing a dump's workload waives only its recovery.
    inventory.skip({ ...root, kind: 'podStatus' }, NO_STATUS);
  }
  const ready = active.flatMap((entry) => {
    const { metadata, spec } = entry.object as Pod;
    const node = inventory.find('Node', '', spec.nodeName ?? '');
    const isServing =
      (readinessOf(entry) ?? !entry.status?.['phase']) && (readinessOf(node) ?? true);
    if (!spec.nodeName || !isServing) return [];
    // The PodTopologyLabels admission plugin copies the node's zone to the pod.
    const { labels } = node?.object.metadata ?? metadata;
    const zone = ZONE_LABELS.map((key) => labels?.[key]).find(Boolean);
    return { node: printable(spec.nodeName), ...(zone && { zone: printable(zone) }) };
  });
  const mayPin = (claim: string): boolean =>
    !isShared(
      inventory.find('PersistentVolumeClaim', root.namespace, claim)?.object.spec as ClaimSpec,
    );
  return {
    workload: clean(root),
    desired: specOf(root, inventory).replicas ?? active.length,
    pods: ready,
    hasNodes: ready.every(({ node }) => inventory.find('Node', '', node)),
    hasVolumes: entries.some(({ object }) => claimNamesOf(object as Pod).some(mayPin)),
  };
}

/** Undefined if the pod or node has no `Ready` condition. */
function readinessOf(entry: Entry | undefined): boolean | undefined {
  const conditions = [entry?.status?.['conditions']].flat() as (Record<string, unknown> | null)[];
  const ready = conditions.find((one) => one?.['type'] === 'Ready');
  // YAML reads an unquoted `True` as a boolean.
  return ready ? ready['status'] === 'True' || ready['status'] === true : undefined;
}

function specOf(
  { kind, name, namespace }: WorkloadName,
  inventory: Inventory,
): Partial<StatefulSet['spec']> {
  return inventory.find(kind, namespace, name)?.object.spec ?? {};
}

function clean({ kind, name, namespace }: WorkloadName): WorkloadName {
  return { kind: printable(kind), namespace: printable(namespace), name: printable(name) };
}
