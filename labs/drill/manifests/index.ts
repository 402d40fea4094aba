/**
 * Reduces a team's manifests to the objects that a drill needs.
 *
 * Every failure boots a new cluster and applies these objects, so they keep only what decides where
 * a pod runs, when it's evicted and how soon it's ready. Whatever may run pods but isn't simulated
 * is listed with the reason, so that a report never vouches for it.
 *
 * documents.ts parses the files, and inventory.ts sorts their objects by kind. workload.ts and
 * pod.ts reduce each workload, and this file adds the objects that they depend on.
 * admission.ts and claims.ts rewrite what the lab lacks in terms of what it has. omissions.ts,
 * doubts.ts and other-pods.ts find the workloads that lose too much in the reduction to be judged,
 * and dump.ts reads where a running cluster's pods are. README.md lists what happens to each input.
 */
import {
  isBudgetOf,
  tolerates,
  type KubeObject,
  type PodDisruptionBudget,
  type PriorityClass,
} from '../../cluster/api/index.ts';
import { formatWorkload, type Workloads } from '../../designer/workloads.ts';
import type { ManifestsReply, ManifestsRequest } from '../../host/protocol/drill.ts';
import { sumRequests } from './admission.ts';
import { ManifestError, readDocuments } from './documents.ts';
import { readDump } from './dump.ts';
import { Inventory, nameOf, type IsAllowed } from './inventory.ts';
import { GENERATED_LABEL } from './pod-rules.ts';
import { pick } from './pod.ts';
import { skipApiInterceptors } from './webhooks.ts';
import { reduceWorkloads, type Workload } from './workload.ts';

export const MANIFEST_BYTES_MAX = 16 * 1_024 * 1_024;
export const TOO_LARGE = 'The manifests are over 16 MiB in all. Leave some out, such as the CRDs.';

const BUILT_IN_NAMESPACES = ['default', 'kube-system', 'kube-public', 'kube-node-lease'];
const CONTROL_PLANE_TAINT = {
  key: 'node-role.kubernetes.io/control-plane',
  effect: 'NoSchedule',
} as const;

export function readManifests({ files }: ManifestsRequest, isAllowed?: IsAllowed): ManifestsReply {
  const size = files.reduce((sum, { bytes }) => sum + bytes.length, 0);
  if (size > MANIFEST_BYTES_MAX) return { error: TOO_LARGE };
  try {
    return { workloads: reduce(new Inventory(readDocuments(files), isAllowed)) };
  } catch (error) {
    if (error instanceof ManifestError) return { error: error.message };
    throw error;
  }
}

function reduce(inventory: Inventory): Workloads {
  const running = readDump(inventory);
  skipApiInterceptors(inventory);
  const workloads = reduceWorkloads(inventory, running);
  const namespaces = new Set(workloads.map(({ object }) => nameOf(object).namespace));
  const policies = ['LimitRange', 'ResourceQuota', 'PodDisruptionBudget']
    .flatMap((kind) => inventory.list(kind))
    .filter(({ object }) => isInUse(object, namespaces, workloads, inventory))
    .flatMap((entry) => {
      const { apiVersion, kind, metadata, spec = {} } = entry.object;
      const object = { apiVersion, kind, metadata: pick(metadata, 'name', 'namespace'), spec };
      return inventory.accepts(entry, object) ? [object] : [];
    });
  const objects: KubeObject[] = [
    ...[...namespaces]
      .filter((name) => !BUILT_IN_NAMESPACES.includes(name))
      .map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
    ...reducePriorityClasses(inventory, workloads),
    ...policies,
    ...workloads.flatMap(({ storage }) => storage),
    // A pod that is refused isn't retried, so its namespace gets the most time to become ready.
    ...workloads
      .map(({ object }) => object)
      .toSorted((a, b) => Number(a.kind === 'Pod') - Number(b.kind === 'Pod')),
  ];
  const absent = inventory.absent
    .map(({ pod, replicas, what }) => ({ what, replicas, requests: sumRequests(pod) }))
    .filter(({ requests }) => Object.keys(requests).length > 0);
  return {
    // Workloads can share a claim or a StorageClass.
    objects: [...new Set(objects.map((object) => JSON.stringify(object)))],
    names: workloads.map(({ object }) => nameOf(object)),
    needsStorage: workloads.some(({ hasClaims }) => hasClaims),
    mayUseControlPlane: workloads.some(mayUseControlPlane),
    ...inventory.notes(),
    ...(absent.length > 0 && { absent }),
    ...(running.size > 0 && { running: [...running.values()] }),
  };
}

/** Warns about a budget that protects nothing, since its selector may be a mistake. */
function isInUse(
  policy: KubeObject,
  namespaces: ReadonlySet<string>,
  workloads: readonly Workload[],
  inventory: Inventory,
): boolean {
  const hasPods = namespaces.has(nameOf(policy).namespace);
  if (policy.kind !== 'PodDisruptionBudget') return hasPods;
  const budget = policy as PodDisruptionBudget;
  if (hasPods && GENERATED_LABEL.test(JSON.stringify(budget.spec ?? {}))) return true;
  const selects = ({ object, labels }: Workload): boolean =>
    isBudgetOf(budget, { ...object, metadata: { ...object.metadata, labels } });
  if (workloads.some(selects)) return true;
  inventory.warn(
    'These budgets select none of the simulated pods, so no drain tested them',
    formatWorkload(nameOf(policy)),
  );
  return false;
}

function reducePriorityClasses(inventory: Inventory, workloads: readonly Workload[]): KubeObject[] {
  return inventory.list('PriorityClass').flatMap((entry) => {
    const whole = entry.object as PriorityClass;
    const { name } = nameOf(whole);
    const isUsed = workloads.some(({ pod }) => pod.priorityClassName === name);
    // Every cluster has the system classes.
    if (name.startsWith('system-') || !(isUsed || whole.globalDefault)) return [];
    const object = {
      ...pick(whole, 'apiVersion', 'kind', 'value', 'globalDefault', 'preemptionPolicy'),
      metadata: { name },
    };
    return inventory.accepts(entry, object) ? [object] : [];
  });
}

function mayUseControlPlane({ object, pod }: Workload): boolean {
  if (object.kind === 'DaemonSet') return false;
  if (pod.nodeName) return /^cp-\d+$/.test(pod.nodeName);
  return (pod.tolerations ?? []).some((toleration) => tolerates(toleration, CONTROL_PLANE_TAINT));
}
