import type { Deployment, ReplicaSet } from '../../api/index.ts';
import { availableOf, isInUse, rolloutLimitsOf, totalReplicasOf } from './replica-counts.ts';
import { maxReplicasAnnotation } from './revision.ts';

export type Size = readonly [set: ReplicaSet, replicas: number];

/**
 * Proportional scaling: if `replicas` changes during a rollout, the change is divided among the
 * ReplicaSets in proportion to their sizes.
 *
 * Source: pkg/controller/deployment/sync.go `scale`; util `GetReplicaSetProportion`
 */
export function scaleProportionally(
  deployment: Deployment,
  newest: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): Size[] {
  const { replicas = 0, strategy } = deployment.spec;
  const inUse = [...old, ...(newest ? [newest] : [])].filter(isInUse);
  const only = inUse.length === 1 ? inUse[0] : undefined;
  const single = inUse.length === 0 ? (newest ?? old.at(-1)) : only;
  if (single) return [[single, replicas]];
  if (newest && isSaturated(newest, replicas)) return old.filter(isInUse).map((set) => [set, 0]);
  if (strategy?.type !== 'RollingUpdate') return [];
  const { surge } = rolloutLimitsOf(deployment);
  const change = (replicas > 0 ? replicas + surge : 0) - totalReplicasOf(inUse);
  const ordered = inUse.toSorted((a, b) => {
    const size = (b.spec.replicas ?? 0) - (a.spec.replicas ?? 0);
    if (size !== 0) return size;
    // On a tie, scale the newer ReplicaSet up first, or the older one down first.
    const [left = '', right = ''] = [a.metadata.creationTimestamp, b.metadata.creationTimestamp];
    return (left < right ? 1 : -1) * (change > 0 ? 1 : -1);
  });
  let left = change;
  const sizes = ordered.map((set) => {
    const size = set.spec.replicas ?? 0;
    const before = maxReplicasAnnotation(set) ?? deployment.status?.replicas ?? 0;
    const desired =
      replicas === 0 ? -size : Math.round((size * (replicas + surge)) / before) - size;
    const part = change > 0 ? Math.min(desired, left) : Math.max(desired, left);
    left -= part;
    return [set, size + part] as const;
  });
  return sizes.map(([set, size], at) => [set, at === 0 ? Math.max(0, size + left) : size]);
}

function isSaturated({ spec, status }: ReplicaSet, replicas: number): boolean {
  return spec.replicas === replicas && (status?.availableReplicas ?? 0) === replicas;
}

/**
 * Returns the new sizes of the old ReplicaSets for one step of a rolling update. At least `replicas
 * - maxUnavailable` pods must stay available.
 *
 * Source: rolling.go `reconcileOldReplicaSets`
 */
export function scaleDownOld(
  deployment: Deployment,
  newest: ReplicaSet,
  old: readonly ReplicaSet[],
): Size[] {
  const all = [...old, newest];
  const least = (deployment.spec.replicas ?? 0) - rolloutLimitsOf(deployment).unavailable;
  let room = totalReplicasOf(all) - least - (totalReplicasOf([newest]) - availableOf([newest]));
  if (room <= 0) return [];
  // Remove unavailable pods first, because that doesn't reduce availability.
  const cleaned = old.filter(isInUse).map((set): Size => {
    const size = totalReplicasOf([set]);
    const removed = Math.min(room, Math.max(0, size - availableOf([set])));
    room -= removed;
    return [set, size - removed];
  });
  let spare = availableOf(all) - least;
  const reduced = cleaned.flatMap(([set, size]): Size[] => {
    const removed = Math.min(spare, size);
    if (removed <= 0) return [];
    spare -= removed;
    return [[set, size - removed]];
  });
  return [...cleaned, ...reduced];
}
