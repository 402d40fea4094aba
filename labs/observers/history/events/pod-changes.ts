import { isCutOff } from '../../account/components.ts';
import type { PodChange } from '../../account/event-shape.ts';
import { EXACT_SECONDS_MAX } from '../../account/event-wording.ts';
import type { ClusterState, PodState } from '../../state/state-shape.ts';
import type { ClusterEvent } from '../history-shape.ts';
import { nameKey, pairWithPrevious, RANK, without } from './change.ts';
import { isAwaitingRestart, type CrashLoops } from './crash-loops.ts';
import { toEvent } from './event.ts';

const FAILURE = /Err|BackOff|OOMKilled|Evicted|Failed|Invalid/;
/** The kubelet alternates between these for as long as it retries. */
const PULL_FAILURE = /ErrImagePull|ImagePullBackOff/;

/** Static pods and kube-proxy are reported as components. */
function applicationPods({ pods }: ClusterState): PodState[] {
  return pods.filter(
    ({ owner, isOrphan }) => !isOrphan && owner?.kind !== 'Node' && owner?.name !== 'kube-proxy',
  );
}

/** Pods that changed in the same way share one event. */
export function* podChanges(
  earlier: ClusterState,
  later: ClusterState,
  atUs: number,
  loops: CrashLoops,
): Generator<ClusterEvent> {
  const [before, after] = [applicationPods(earlier), applicationPods(later)];
  const known = new Map(before.map((pod) => [nameKey(pod), pod]));
  const groups = new Map<
    string,
    { readonly first: PodState; readonly update: PodUpdate; count: number }
  >();
  const add = (pod: PodState, update: PodUpdate | undefined): void => {
    if (!update) return;
    const key = `${pod.namespace} ${JSON.stringify(update[1])}`;
    const group = groups.get(key) ?? { first: pod, update, count: 0 };
    group.count++;
    groups.set(key, group);
  };
  for (const pod of after) {
    const key = nameKey(pod);
    add(pod, podUpdate(known.get(key), pod, atUs, loops));
    known.delete(key);
  }
  for (const pod of known.values())
    if (pod.status !== 'Terminating') add(pod, [RANK.reaction, { change: 'deleted' }]);
  const evicted = [...groups.values()].filter(({ first }) => first.isEvicted);
  const evictedPods = evicted.reduce((sum, { count }) => sum + count, 0);
  for (const { first, update, count } of groups.values()) {
    const [rank, change] = update;
    const { name, namespace, owner, replicaSet } = first;
    yield toEvent(rank, {
      kind: 'pod',
      namespace,
      name,
      count,
      ...change,
      ...(owner && { owner: owner.name }),
      ...(replicaSet && { replicaSet }),
      ...(first === evicted[0]?.first && { evictedPods }),
    });
  }
}

/** Only the reader's deletions count: editing a manifest also replaces its mirror pod. */
export function* mirrorPodChanges(
  before: ClusterState,
  after: ClusterState,
): Generator<ClusterEvent> {
  const request = after.apiRequest?.request ?? '';
  if (!request.startsWith('delete ')) return;
  const isListed = ({ isOrphan, status }: PodState): boolean =>
    !isOrphan && status !== 'Terminating';
  for (const [old, now] of pairWithPrevious(before.pods, after.pods, nameKey)) {
    if (now.owner?.kind !== 'Node' || !now.isRunning || !request.includes(now.name)) continue;
    if (!isListed(old) || (isListed(now) && now.createdUs === old.createdUs)) continue;
    const { name, namespace } = now;
    yield toEvent(RANK.cause, { kind: 'mirror-pod-deleted', namespace, name });
  }
}

/** What a kubelet did that the API's pods don't show. */
export function* containerChanges(
  before: ClusterState,
  after: ClusterState,
): Generator<ClusterEvent> {
  const rank = RANK.workload;
  const lingering = ({ pods }: ClusterState): PodState[] =>
    pods.filter(({ isEvicted, isOrphan, isRunning }) => isRunning && (isEvicted ?? isOrphan));
  const stopped = without(lingering(before), lingering(after), nameKey);
  for (const { host, name, status } of after.components) {
    if (name !== 'kubelet' || status !== 'running') continue;
    if (stopped.some(({ isEvicted, node }) => isEvicted && node === host))
      yield toEvent(rank, { kind: 'evicted-stopped', host });
  }
  for (const [old, now] of pairWithPrevious(before.pods, applicationPods(after), nameKey)) {
    if (old.isRunning || !now.isRunning || !old.isReady || !now.node) continue;
    const hasApi = after.components.some(
      ({ name, status }) => name === 'kube-apiserver' && status === 'running',
    );
    if (hasApi && !isCutOff(after, { host: now.node, name: 'kubelet' })) continue;
    const { name, namespace, node: host } = now;
    yield toEvent(rank, { kind: 'unreported-restart', host, namespace, name });
  }
}

type PodUpdate = readonly [rank: number, change: PodChange];

function podUpdate(
  old: PodState | undefined,
  pod: PodState,
  atUs: number,
  loops: CrashLoops,
): PodUpdate | undefined {
  const { status, node, rejections, evictionUs } = pod;
  const isBare = !pod.owner && !pod.isFinished;
  const place = node ? { node } : undefined;
  if (status === 'Terminating') {
    if (old?.status === status) return undefined;
    return pod.isEvicted
      ? [RANK.reaction, { change: 'evicted', ...place, isBare }]
      : [RANK.reaction, { change: 'deleted' }];
  }
  const failure = failureOf(old, pod, loops);
  if (failure) return [RANK.workload, failure];
  if (rejections && !old?.rejections) {
    const reasons = [...new Set(Object.values(rejections))];
    return [RANK.workload, { change: 'unschedulable', reasons }];
  }
  // A new pod can land on a recovered node just before that loses its taint.
  if (old && evictionUs !== undefined && old.evictionUs === undefined && evictionUs > atUs) {
    const exact = Math.ceil((evictionUs - atUs) / 1_000_000);
    const seconds = exact < EXACT_SECONDS_MAX ? exact : Math.round(exact / 60) * 60;
    return [RANK.workload, { change: 'eviction-due', ...place, isBare, seconds }];
  }
  if (!old || pod.createdUs > old.createdUs)
    return [RANK.workload, { change: 'created', ...place }];
  if (node !== old.node && node) return [RANK.workload, { change: 'assigned', node }];
  if (loops.changeOf(pod) === 'ended' && pod.isReady)
    return [RANK.workload, { change: 'recovered' }];
  if (loops.has(pod)) return undefined;
  if (pod.restarts > old.restarts) return [RANK.workload, { change: 'restarted', ...place }];
  if (status === 'Completed' && pod.isFinished && !old.isFinished)
    return [RANK.detail, { change: 'completed' }];
  // A pod with an owner is skipped, because readiness is reported for its workload as a whole.
  if (pod.owner || pod.isReady === old.isReady) return undefined;
  return [RANK.detail, pod.isReady ? { change: 'ready', ...place } : { change: 'unready' }];
}

/** A failure that the kubelet keeps retrying is reported once, when it begins. */
function failureOf(
  old: PodState | undefined,
  pod: PodState,
  loops: CrashLoops,
): PodChange | undefined {
  const { status } = pod;
  const isOutOfMemory = status.endsWith('OOMKilled');
  if (loops.changeOf(pod) === 'began')
    return { change: 'crash-loop', isInit: status.startsWith('Init:'), isOutOfMemory };
  if (status === old?.status) return undefined;
  if (PULL_FAILURE.test(status))
    return PULL_FAILURE.test(old?.status ?? '') ? undefined : { change: 'pull-failed', status };
  // Skip the exit itself: the restart that follows a first exit is reported instead.
  if (isAwaitingRestart(pod) && (loops.has(pod) || !isOutOfMemory)) return undefined;
  if (isOutOfMemory) return { change: 'out-of-memory', status };
  return FAILURE.test(status) ? { change: 'failed', status } : undefined;
}
