import {
  asSelector,
  isSame,
  matchesLabels,
  replicaSetKind,
  type Kind,
  type Pod,
  type ReplicaSet,
  type ReplicaSetStatus,
  type WorkloadCondition,
} from '../../api/index.ts';
import { unwrap, isControlledBy, type ReconcileContext } from '../../client/controller/index.ts';
import { isAvailable, isReady, isTerminal } from '../../client/pod-control/index.ts';
import { isFailure, ResourceClient } from '../../client/rest/resource.ts';
import { formatRfc3339, type Task } from '../../kernel/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';

/**
 * Writes the status if it changed. If that fails, refetches the ReplicaSet and retries once.
 *
 * Source: replica_set_utils.go `calculateStatus`, `updateReplicaSetStatus`
 */
export function* updateStatus(
  { client, kind, process }: ReconcileContext,
  set: ReplicaSet,
  pods: readonly Pod[],
  all: readonly Pod[],
  fault: string | undefined,
): Task<void> {
  const { metadata } = set;
  const isEnding = (pod: Pod): boolean => {
    const isDeleting = pod.metadata.deletionTimestamp !== undefined;
    return isDeleting && isControlledBy(pod, set) && !isTerminal(pod);
  };
  const conditions = conditionsOf(set, pods.length, fault, formatRfc3339(process.wallUs));
  const status: ReplicaSetStatus = withoutZeros({
    replicas: pods.length,
    ...countPods(set, pods, wallSeconds(process)),
    ...(kind === replicaSetKind && { terminatingReplicas: all.filter(isEnding).length }),
    observedGeneration: metadata.generation ?? 0,
    ...(conditions.length > 0 && { conditions }),
  });
  if (isSame(status, set.status)) return;
  const sets = new ResourceClient(client, kind as Kind<ReplicaSet>, metadata.namespace);
  const updated = yield* sets.updateStatus({ ...set, status });
  if (!isFailure(updated)) return;
  const fresh = unwrap(yield* sets.get(metadata.name ?? ''));
  unwrap(yield* sets.updateStatus({ ...fresh, status }));
}

/** Counts in a single pass, because a set may have 1,000 pods and each one triggers a reconcile. */
function countPods({ spec }: ReplicaSet, pods: readonly Pod[], nowSeconds: number) {
  const { minReadySeconds = 0, template } = spec;
  const selector = asSelector({ matchLabels: template.metadata?.labels ?? {} });
  let [fullyLabeledReplicas, readyReplicas, availableReplicas] = [0, 0, 0];
  for (const pod of pods) {
    if (matchesLabels(selector, pod.metadata.labels)) fullyLabeledReplicas++;
    if (!isReady(pod)) continue;
    readyReplicas++;
    if (isAvailable(pod, minReadySeconds, nowSeconds)) availableReplicas++;
  }
  return { fullyLabeledReplicas, readyReplicas, availableReplicas };
}

/** Mimics Go's `omitempty`. The fields in `kept` are serialized even when they're zero. */
function withoutZeros(status: ReplicaSetStatus): ReplicaSetStatus {
  const kept = ['replicas', 'terminatingReplicas'];
  const fields = Object.entries(status).filter(
    ([name, value]) => value !== 0 || kept.includes(name),
  );
  return Object.fromEntries(fields) as unknown as ReplicaSetStatus;
}

function conditionsOf(
  { spec, status }: ReplicaSet,
  count: number,
  message: string | undefined,
  lastTransitionTime: string,
): WorkloadCondition[] {
  const before = status?.conditions ?? [];
  const others = before.filter(({ type }) => type !== 'ReplicaFailure');
  if (message === undefined) return others;
  const known = before.find(({ type }) => type === 'ReplicaFailure');
  if (known) return [...others, known];
  const reason = count < (spec.replicas ?? 0) ? 'FailedCreate' : 'FailedDelete';
  const type = 'ReplicaFailure';
  return [...others, { type, status: 'True', lastTransitionTime, reason, message }];
}
