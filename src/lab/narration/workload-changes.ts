import type { ClusterState, WorkloadState } from '../../../labs/host/protocol/protocol.ts';
import { isOwnedBy } from '../../diagram/appearance/workloads.ts';
import {
  nameKey,
  pairWithPrevious,
  qualifiedName,
  CHANGE_RANK,
  without,
  type Change,
} from './change.ts';
import type { CrashLoops } from './crash-loops.ts';
import { podChanges } from './pod-changes.ts';
import { serviceChanges } from './service-changes.ts';
import { plural } from '../../ui/plural.ts';

const problems: Readonly<Record<string, string>> = {
  ProgressDeadlineExceeded: 'has a stuck rollout',
  FailedCreate: 'can’t create pods',
  FailedDelete: 'can’t delete pods',
};

/** Changes to workloads, pods and Services. */
export function* workloadChanges(
  before: ClusterState,
  after: ClusterState,
  atUs: number,
  loops: CrashLoops,
): Generator<Change> {
  // An empty node list means that the API objects couldn't be read, not that they were deleted.
  if (before.nodes.length === 0 || after.nodes.length === 0) return;
  yield* specChanges(before.workloads, after.workloads);
  loops.update(before.pods, after.pods, atUs);
  const looping = after.pods.filter((pod) => loops.has(pod));
  const flapping = pairWithPrevious(before.pods, looping, nameKey);
  yield* podChanges(before, after, atUs, loops);
  const known = new Map(before.workloads.map((workload) => [workloadKey(workload), workload]));
  for (const now of after.workloads) yield* outcomeChanges(known.get(workloadKey(now)), now);
  for (const [old, now] of pairWithPrevious(before.workloads, after.workloads, workloadKey)) {
    const { kind, name, ready, desired } = now;
    // Discount crash-looping pods, which change the ready count for a moment on each restart.
    const flaps = flapping
      .filter(([, pod]) => isOwnedBy(pod, now))
      .reduce((sum, [was, pod]) => sum + Number(pod.isReady) - Number(was.isReady), 0);
    if (old.ready === ready || old.ready + flaps === ready) continue;
    if (!desired || kind.endsWith('Job') || name === 'kube-proxy') continue;
    const text = `${kind} ${qualifiedName(now)} has ${ready} of ${plural(desired, 'pod')} ready.`;
    yield {
      subject: `ready/${workloadKey(now)}`,
      rank: ready === desired ? CHANGE_RANK.workload : CHANGE_RANK.detail,
      text,
      isTrueOf: ({ workloads }) =>
        workloads.some((one) => workloadKey(one) === workloadKey(now) && one.ready === ready),
    };
  }
  yield* serviceChanges(before, after, new Set(looping.map(({ ip }) => ip)));
}

function workloadKey(workload: WorkloadState): string {
  return `${workload.kind}/${nameKey(workload)}`;
}

function* outcomeChanges(old: WorkloadState | undefined, now: WorkloadState): Generator<Change> {
  const { job, kind, problem } = now;
  const toChange = (what: string): Change => ({
    subject: `outcome/${workloadKey(now)}`,
    rank: CHANGE_RANK.reaction,
    text: `${kind} ${qualifiedName(now)} ${what}.`,
  });
  if (problem && problem !== old?.problem)
    yield toChange(`${problems[problem] ?? 'failed'}: ${problem}`);
  if (job?.isComplete && !old?.job?.isComplete)
    yield toChange(`completed: ${plural(job.succeeded, 'pod')} succeeded`);
}

function* specChanges(
  before: readonly WorkloadState[],
  after: readonly WorkloadState[],
): Generator<Change> {
  const toChange = (workload: WorkloadState, what: string): Change => ({
    subject: workloadKey(workload),
    rank: CHANGE_RANK.cause,
    text: `${workload.kind} ${qualifiedName(workload)} ${what}.`,
  });
  // Skip ReplicaSets, which are briefly listed as workloads after their Deployment is deleted.
  const isTopLevel = ({ kind }: WorkloadState): boolean => kind !== 'ReplicaSet';
  for (const workload of without(after, before, workloadKey).filter(isTopLevel))
    yield toChange(workload, 'was created');
  for (const workload of without(before, after, workloadKey).filter(isTopLevel))
    yield toChange(workload, 'is gone from the API');
  for (const [old, now] of pairWithPrevious(before, after, workloadKey)) {
    if (now.kind === 'DaemonSet') continue;
    const [added] = without(now.replicaSets, old.replicaSets, nameKey);
    if (old.desired !== now.desired)
      yield toChange(
        now,
        `was scaled from ${old.desired} to ${plural(now.desired ?? 0, 'replica')}`,
      );
    else if (added && old.replicaSets.length > 0)
      yield toChange(now, `is rolling out ReplicaSet ${added.name}`);
  }
}
