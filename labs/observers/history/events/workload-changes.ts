import type { NamedWorkload, SpecChange } from '../../account/event-shape.ts';
import type { ClusterState, PodState, WorkloadState } from '../../state/state-shape.ts';
import type { ClusterEvent } from '../history-shape.ts';
import { nameKey, pairWithPrevious, RANK, without } from './change.ts';
import type { CrashLoops } from './crash-loops.ts';
import { toEvent } from './event.ts';
import { containerChanges, mirrorPodChanges, podChanges } from './pod-changes.ts';
import { serviceChanges } from './service-changes.ts';

/** What two scenes alone can't tell. */
export interface WorkloadMemory {
  readonly loops: CrashLoops;
  /** The workloads that lost a pod to an eviction, and haven't recovered yet. */
  readonly evicted: Set<string>;
}

/** Changes to workloads, pods and Services. */
export function* workloadChanges(
  before: ClusterState,
  after: ClusterState,
  atUs: number,
  { loops, evicted }: WorkloadMemory,
): Generator<ClusterEvent> {
  // An empty node list means that the API objects couldn't be read, not that they were deleted.
  if (before.nodes.length === 0 || after.nodes.length === 0) return;
  yield* specChanges(before.workloads, after.workloads);
  if (before.pods !== after.pods || !loops.isEmpty) {
    loops.update(before.pods, after.pods, atUs);
    yield* podChanges(before, after, atUs, loops);
    yield* mirrorPodChanges(before, after);
    yield* containerChanges(before, after);
    const [earlier = [], later = []] = [before, after].map(({ pods }) =>
      pods.filter(({ isEvicted }) => isEvicted),
    );
    for (const pod of without(later, earlier, nameKey)) evicted.add(ownerKey(pod));
  }
  const looping = loops.isEmpty ? [] : after.pods.filter((pod) => loops.has(pod));
  const flapping = pairWithPrevious(before.pods, looping, nameKey);
  for (const now of without(after.workloads, before.workloads, workloadKey)) {
    evicted.delete(workloadKey(now));
    yield* outcomeChanges(undefined, now);
  }
  for (const [old, now] of pairWithPrevious(before.workloads, after.workloads, workloadKey)) {
    yield* outcomeChanges(old, now);
    const { kind, name, ready, desired } = now;
    // Discount crash-looping pods, which change the ready count for a moment on each restart.
    const flaps = flapping
      .filter(([, pod]) => ownerKey(pod) === workloadKey(now))
      .reduce((sum, [was, pod]) => sum + Number(pod.isReady) - Number(was.isReady), 0);
    if (old.ready === ready || old.ready + flaps === ready) continue;
    if (!desired || kind.endsWith('Job') || name === 'kube-proxy') continue;
    const isReplaced = ready === desired && evicted.delete(workloadKey(now));
    yield toEvent(ready === desired ? RANK.workload : RANK.detail, {
      kind: 'ready',
      ...nameOf(now),
      ready,
      desired,
      ...(isReplaced && { isReplaced }),
    });
  }
  yield* serviceChanges(before, after, new Set(looping.map(({ ip }) => ip)));
}

function ownerKey({ namespace, owner }: PodState): string {
  return `${owner?.kind}/${namespace}/${owner?.name}`;
}

function workloadKey(workload: WorkloadState): string {
  return `${workload.kind}/${nameKey(workload)}`;
}

function nameOf({ kind: type, name, namespace }: WorkloadState): NamedWorkload {
  return { type, namespace, name };
}

function* outcomeChanges(
  old: WorkloadState | undefined,
  now: WorkloadState,
): Generator<ClusterEvent> {
  const { job, problem } = now;
  if (problem && problem !== old?.problem)
    yield toEvent(RANK.reaction, { kind: 'workload-problem', ...nameOf(now), problem });
  if (job?.isComplete && !old?.job?.isComplete) {
    const { succeeded } = job;
    yield toEvent(RANK.reaction, { kind: 'job-completed', ...nameOf(now), succeeded });
  }
}

function* specChanges(
  before: readonly WorkloadState[],
  after: readonly WorkloadState[],
): Generator<ClusterEvent> {
  const changed = (workload: WorkloadState, change: SpecChange): ClusterEvent =>
    toEvent(RANK.cause, { kind: 'workload', ...nameOf(workload), ...change });
  // Skip ReplicaSets, which are briefly listed as workloads after their Deployment is deleted.
  const isTopLevel = ({ kind }: WorkloadState): boolean => kind !== 'ReplicaSet';
  for (const workload of without(after, before, workloadKey).filter(isTopLevel))
    yield changed(workload, { change: 'created' });
  for (const workload of without(before, after, workloadKey).filter(isTopLevel))
    yield changed(workload, { change: 'gone' });
  for (const [old, now] of pairWithPrevious(before, after, workloadKey)) {
    if (now.kind === 'DaemonSet') continue;
    const [added] = without(now.replicaSets, old.replicaSets, nameKey);
    if (old.desired !== now.desired)
      yield changed(now, { change: 'scaled', from: old.desired ?? 0, to: now.desired ?? 0 });
    else if (added && old.replicaSets.length > 0)
      yield changed(now, { change: 'rolling-out', replicaSet: added.name });
    else if (old.replicaSets.slice(1).some(({ name }) => name === now.replicaSets[0]?.name))
      yield changed(now, { change: 'rolling-back', replicaSet: now.replicaSets[0]!.name });
  }
}
