import {
  parseTimestamp,
  type Deployment,
  type DeploymentStatus,
  type ReplicaSet,
  type WorkloadCondition,
} from '../../api/index.ts';
import { availableOf, rolloutLimitsOf, totalReplicasOf } from './replica-counts.ts';

/*
 * Source: pkg/controller/deployment/sync.go `calculateStatus`, progress.go, util/deployment_util.go
 */

export const AVAILABLE = 'NewReplicaSetAvailable';
export const TIMED_OUT = 'ProgressDeadlineExceeded';

type ConditionUpdate = Pick<WorkloadCondition, 'type' | 'status' | 'reason' | 'message'>;

/** Computes the replica counts and the Available condition. */
export function countStatus(
  deployment: Deployment,
  sets: readonly ReplicaSet[],
  newest: ReplicaSet | undefined,
  now: string,
): DeploymentStatus {
  const { metadata, spec, status: before = {} } = deployment;
  const sum = (field: 'replicas' | 'readyReplicas' | 'terminatingReplicas'): number =>
    sets.reduce((all, { status }) => all + (status?.[field] ?? 0), 0);
  const availableReplicas = availableOf(sets);
  const counts = {
    observedGeneration: metadata.generation ?? 0,
    replicas: sum('replicas'),
    updatedReplicas: newest?.status?.replicas ?? 0,
    readyReplicas: sum('readyReplicas'),
    availableReplicas,
    unavailableReplicas: Math.max(0, totalReplicasOf(sets) - availableReplicas),
  };
  const least = (spec.replicas ?? 0) - rolloutLimitsOf(deployment).unavailable;
  const isEnough = availableReplicas >= least;
  const update: ConditionUpdate = {
    type: 'Available',
    status: isEnough ? 'True' : 'False',
    reason: isEnough ? 'MinimumReplicasAvailable' : 'MinimumReplicasUnavailable',
    message: `Deployment ${isEnough ? 'has' : 'does not have'} minimum availability.`,
  };
  const { collisionCount, conditions = [] } = before;
  return {
    ...Object.fromEntries(Object.entries(counts).filter(([, count]) => count !== 0)),
    terminatingReplicas: sum('terminatingReplicas'),
    conditions: withCondition(conditions, update, now),
    ...(collisionCount !== undefined && { collisionCount }),
  };
}

/** Sets a condition. If its status and reason are unchanged, the existing one is kept as is. */
export function withCondition(
  conditions: readonly WorkloadCondition[],
  update: ConditionUpdate,
  now: string,
): WorkloadCondition[] {
  const before = conditions.find(({ type }) => type === update.type);
  if (before?.status === update.status && before.reason === update.reason) return [...conditions];
  const others = conditions.filter(({ type }) => type !== update.type);
  const isFlip = before?.status !== update.status;
  const lastTransitionTime = isFlip ? now : (before?.lastTransitionTime ?? now);
  return [...others, { ...update, lastUpdateTime: now, lastTransitionTime }];
}

export function conditionOf(
  { conditions }: Pick<DeploymentStatus, 'conditions'>,
  type: string,
): WorkloadCondition | undefined {
  return conditions?.find((condition) => condition.type === type);
}

/** Whether every replica is up to date and available. */
export function isComplete({ metadata, spec }: Deployment, status: DeploymentStatus): boolean {
  const { replicas = 0 } = spec;
  return (
    (status.updatedReplicas ?? 0) === replicas &&
    (status.replicas ?? 0) === replicas &&
    (status.availableReplicas ?? 0) === replicas &&
    (status.observedGeneration ?? 0) >= (metadata.generation ?? 0)
  );
}

export function hasProgressed(before: DeploymentStatus, status: DeploymentStatus): boolean {
  const old = ({ replicas = 0, updatedReplicas = 0 }: DeploymentStatus): number => {
    return replicas - updatedReplicas;
  };
  return (
    (status.updatedReplicas ?? 0) > (before.updatedReplicas ?? 0) ||
    old(status) < old(before) ||
    (status.readyReplicas ?? 0) > (before.readyReplicas ?? 0) ||
    (status.availableReplicas ?? 0) > (before.availableReplicas ?? 0)
  );
}

/** Seconds left until the progress deadline, or undefined if no deadline applies. */
export function secondsUntilDeadline(
  { spec }: Deployment,
  status: DeploymentStatus,
  nowSeconds: number,
) {
  const condition = conditionOf(status, 'Progressing');
  if (spec.progressDeadlineSeconds === undefined || !condition) return undefined;
  if (condition.reason === AVAILABLE) return undefined;
  if (condition.reason === TIMED_OUT) return 0;
  const since = parseTimestamp(condition.lastUpdateTime) ?? nowSeconds;
  return since + spec.progressDeadlineSeconds - nowSeconds;
}
