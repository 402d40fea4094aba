import { parseTimestamp, type Deployment, type ReplicaSet } from '../../api/index.ts';

/*
 * Replica arithmetic for rollouts.
 *
 * Source: pkg/controller/deployment/util/deployment_util.go
 */

/** Resolves `maxSurge` and `maxUnavailable` to numbers of pods. */
export function rolloutLimitsOf({ spec }: Deployment): { surge: number; unavailable: number } {
  const replicas = spec.replicas ?? 0;
  if (spec.strategy?.type !== 'RollingUpdate' || replicas === 0)
    return { surge: 0, unavailable: 0 };
  const { maxSurge = 0, maxUnavailable = 0 } = spec.strategy.rollingUpdate ?? {};
  const surge = resolveIntOrPercent(maxSurge, replicas, Math.ceil);
  const unavailable = resolveIntOrPercent(maxUnavailable, replicas, Math.floor);
  // If both round to zero, the rollout could never progress.
  const least = surge === 0 && unavailable === 0 ? 1 : unavailable;
  return { surge, unavailable: Math.min(least, replicas) };
}

/** Resolves a count or a percentage: `resolveIntOrPercent('25%', 3, Math.ceil)` is 1. */
function resolveIntOrPercent(
  share: number | string,
  all: number,
  round: (part: number) => number,
): number {
  return typeof share === 'number' ? share : round((Number.parseInt(share, 10) * all) / 100);
}

export function totalReplicasOf(sets: readonly ReplicaSet[]): number {
  return sets.reduce((sum, { spec }) => sum + (spec.replicas ?? 0), 0);
}

export function availableOf(sets: readonly ReplicaSet[]): number {
  return sets.reduce((sum, { status }) => sum + (status?.availableReplicas ?? 0), 0);
}

export function isInUse({ spec }: ReplicaSet): boolean {
  return (spec.replicas ?? 0) > 0;
}

/** The size that the new ReplicaSet can be scaled to now without exceeding `maxSurge`. */
export function nextSizeOf(
  deployment: Deployment,
  sets: readonly ReplicaSet[],
  size: number,
): number {
  const replicas = deployment.spec.replicas ?? 0;
  if (deployment.spec.strategy?.type === 'Recreate') return replicas;
  const room = replicas + rolloutLimitsOf(deployment).surge - totalReplicasOf(sets);
  return room <= 0 ? size : size + Math.min(room, replicas - size);
}

/** Sorts oldest first, then by name. */
export function byAge(a: ReplicaSet, b: ReplicaSet): number {
  const age = secondsOf(a) - secondsOf(b);
  if (age !== 0) return age;
  return (a.metadata.name ?? '') < (b.metadata.name ?? '') ? -1 : 1;
}

function secondsOf({ metadata }: ReplicaSet): number {
  return parseTimestamp(metadata.creationTimestamp) ?? 0;
}
