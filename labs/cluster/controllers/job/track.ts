import {
  isSame,
  jobKind,
  type Job,
  type JobCondition,
  type JobStatus,
  type Pod,
} from '../../api/index.ts';
import { unwrap, ReconcileError } from '../../client/controller/index.ts';
import { runConcurrently } from '../../client/pod-control/index.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import type { RestClient } from '../../client/rest/rest.ts';
import type { Task } from '../../kernel/index.ts';
import { terminalCondition, withCondition } from './conditions.ts';
import { formatIndexes, indexOf, isIndexed, parseIndexes } from './indexes.ts';
import { isTracked, untrack, type JobSync } from './sync-state.ts';
import { hasFailed } from './pods-by-state.ts';

/** The most UIDs that `uncountedTerminatedPods` may hold. Source: `MaxUncountedPods` */
const UNCOUNTED_MAX = 500;

/** The results of a reconcile that have yet to be written to the Job's status. */
export interface PendingStatus {
  /** The Job as stored, without this reconcile's changes. */
  readonly job: Job;
  readonly pods: readonly Pod[];
  /** The new status, not yet including newly finished pods. */
  readonly status: JobStatus;
  /** SuccessCriteriaMet or FailureTarget, if the Job is finishing. */
  readonly over: JobCondition | undefined;
  /** Called once the finished pods are recorded in the status. */
  readonly onNoted: () => void;
}

/**
 * Counts finished pods and writes the Job's status.
 *
 * To count each pod exactly once even if the controller crashes, it takes three steps: add the
 * pod's UID to `uncountedTerminatedPods`, remove its finalizer, then replace the UID with an
 * increment of the counter. A Job is marked finished only when all its pods have terminated and
 * been counted.
 *
 * Source: job_controller.go `trackJobStatusAndRemoveFinalizers`
 *
 * @returns the updated Job
 */
export function* trackPods(work: JobSync, findings: PendingStatus): Task<Job> {
  const { onNoted, over, pods } = findings;
  const { key, lifted, context } = work;
  const { client, process } = context;
  const tracked = pods.filter((pod) => isTracked(pod) && !lifted.has(key, uidOf(pod)));
  const held = new Set(tracked.map(uidOf));
  const leaving = tracked
    .filter((pod) => canRemoveFinalizer(findings, pod))
    .slice(0, UNCOUNTED_MAX);
  const noted = recordFinished(findings, countUntracked(findings.status, held), leaving);
  const conditions = over && withCondition(noted.conditions ?? [], over);
  let job = yield* write(client, findings.job, { ...noted, ...(conditions && { conditions }) });
  onNoted();
  lifted.expect(key, leaving.map(uidOf));
  const tasks = leaving.map((pod) => untrack(client, pod));
  const faults = yield* runConcurrently(process, tasks);
  for (const [at, fault] of faults.entries()) {
    if (fault === undefined) held.delete(uidOf(leaving[at]!));
    else lifted.markObserved(key, uidOf(leaving[at]!));
  }
  const counted = countUntracked(job.status!, held);
  const isOver = over && isSettled(counted) && leaving.length < UNCOUNTED_MAX;
  const end = isOver ? withEnd(counted, terminalCondition(over, process.wallUs)) : counted;
  job = yield* write(client, job, end);
  const fault = faults.find((one) => one !== undefined);
  if (fault !== undefined) throw new ReconcileError(fault);
  return job;
}

function* write(client: RestClient, job: Job, next: JobStatus): Task<Job> {
  const status = withoutZeros(next);
  if (isSame(status, job.status)) return job;
  const jobs = new ResourceClient(client, jobKind, job.metadata.namespace);
  return unwrap(yield* jobs.updateStatus({ ...job, status }));
}

/** Mimics Go's `omitempty`, which drops zero counts unless the field is a pointer. */
function withoutZeros({ active, failed, succeeded, ...rest }: JobStatus): JobStatus {
  const { uncountedTerminatedPods: pods = {} } = rest;
  return {
    ...rest,
    ...(active && { active }),
    ...(failed && { failed }),
    ...(succeeded && { succeeded }),
    uncountedTerminatedPods: {
      ...(pods.failed?.length && { failed: pods.failed }),
      ...(pods.succeeded?.length && { succeeded: pods.succeeded }),
    },
  };
}

function isSettled({ terminating = 0, uncountedTerminatedPods: pods = {} }: JobStatus): boolean {
  return terminating + (pods.failed?.length ?? 0) + (pods.succeeded?.length ?? 0) === 0;
}

function withEnd(status: JobStatus, last: JobCondition): JobStatus {
  const conditions = withCondition(status.conditions ?? [], last);
  const completionTime = last.type === 'Complete' && last.lastTransitionTime;
  return { ...status, conditions, ...(completionTime && { completionTime }) };
}

const uidOf = ({ metadata }: Pod): string => metadata.uid ?? '';

/** Source: job_controller.go `canRemoveFinalizer` */
function canRemoveFinalizer({ job, over }: PendingStatus, pod: Pod): boolean {
  const isJobEnding = over !== undefined || job.metadata.deletionTimestamp !== undefined;
  return isJobEnding || pod.status?.phase === 'Succeeded' || hasFailed(pod, job);
}

/** Moves pods whose finalizer is gone from `uncountedTerminatedPods` to the counters. */
function countUntracked(status: JobStatus, held: ReadonlySet<string>): JobStatus {
  const { failed = [], succeeded = [] } = status.uncountedTerminatedPods ?? {};
  const left = {
    failed: failed.filter((uid) => held.has(uid)),
    succeeded: succeeded.filter((uid) => held.has(uid)),
  };
  const gone = {
    failed: failed.length - left.failed.length,
    succeeded: succeeded.length - left.succeeded.length,
  };
  return {
    ...status,
    failed: (status.failed ?? 0) + gone.failed,
    succeeded: (status.succeeded ?? 0) + gone.succeeded,
    uncountedTerminatedPods: left,
  };
}

/** Records finished pods by UID. An Indexed Job records its successes by index instead. */
function recordFinished(
  { job, over }: PendingStatus,
  status: JobStatus,
  leaving: readonly Pod[],
): JobStatus {
  const { failed = [], succeeded = [] } = status.uncountedTerminatedPods ?? {};
  const isJobFailing = over !== undefined && over.type !== 'SuccessCriteriaMet';
  const isValid = (pod: Pod): boolean => !isIndexed(job) || indexOf(pod, job) !== undefined;
  const hasSucceeded = (pod: Pod): boolean =>
    pod.status?.phase === 'Succeeded' && !failed.includes(uidOf(pod));
  const succeededPods = leaving.filter(hasSucceeded);
  const failedPods = leaving.filter((pod) => {
    return !hasSucceeded(pod) && isValid(pod) && (isJobFailing || hasFailed(pod, job));
  });
  const add = (known: readonly string[], pods: readonly Pod[]): string[] => {
    return [...new Set([...known, ...pods.map(uidOf)])];
  };
  const allFailed = add(failed, failedPods);
  if (!isIndexed(job)) {
    const uncountedTerminatedPods = { failed: allFailed, succeeded: add(succeeded, succeededPods) };
    return { ...status, uncountedTerminatedPods };
  }
  const before = parseIndexes(status.completedIndexes ?? '', job.spec.completions ?? 0);
  const indexes = new Set([...before, ...succeededPods.flatMap((pod) => indexOf(pod, job) ?? [])]);
  return {
    ...status,
    succeeded: indexes.size,
    uncountedTerminatedPods: { failed: allFailed },
    ...(indexes.size > 0 && { completedIndexes: formatIndexes([...indexes]) }),
  };
}
