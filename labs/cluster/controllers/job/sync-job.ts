import { isJobFinished, type Job, type JobCondition, type Pod } from '../../api/index.ts';
import { ReconcileError, recordEvent } from '../../client/controller/index.ts';
import { isReady } from '../../client/pod-control/index.ts';
import { formatRfc3339, type Task } from '../../kernel/index.ts';
import { countFailures, remainingBackoffUs } from './back-off.ts';
import { conditionOf, deadlineUs, finishingCondition, withCondition } from './conditions.ts';
import type { JobSync } from './sync-state.ts';
import { deleteActivePods, managePods, type ManageResult } from './manage-pods.ts';
import { groupPodsByState, type PodsByState } from './pods-by-state.ts';
import { trackPods } from './track.ts';

interface SyncInput {
  readonly job: Job;
  readonly pods: readonly Pod[];
  /** False until the cache shows the pods that were just created or deleted. */
  readonly isCountTrusted: boolean;
}

const nothing: ManageResult = { made: 0, ended: [], fault: undefined };

/**
 * Reconciles a Job: creates or deletes pods, counts the finished ones and updates the status.
 *
 * Source: job_controller.go `syncJob`
 */
export function* syncJob(work: JobSync, { isCountTrusted, job, pods }: SyncInput): Task<void> {
  const { wallUs } = work.context.process;
  const draft = started(job, wallUs);
  const podsByState = groupPodsByState(work, draft, pods);
  const failures = countFailures(
    work.failures.get(work.key),
    podsByState.newSucceeded,
    podsByState.newFailed,
  );
  let over = finishingCondition(draft, pods, podsByState.failed, wallUs);
  const leftUs = deadlineUs(draft, wallUs);
  if (over === undefined && leftUs !== undefined) work.wake(leftUs);
  let done = nothing;
  let isManaged = false;
  if (over) {
    done = yield* deleteActivePods(work, podsByState.active);
    // Don't finish the Job yet if a deletion failed or the cache may be missing some pods.
    if (done.fault !== undefined || !isCountTrusted) over = undefined;
  } else {
    isManaged = isCountTrusted && job.metadata.deletionTimestamp === undefined;
    if (isManaged)
      done = yield* managePods(work, draft, podsByState, remainingBackoffUs(failures, wallUs));
    over = successCondition(draft, podsByState, done, wallUs);
  }
  const status = { ...draft.status, ...countsAfter(podsByState, done) };
  if (isManaged && !over) Object.assign(status, suspension(work, draft, wallUs));
  const onNoted = (): void => {
    if (failures) work.failures.set(work.key, failures);
    else work.failures.delete(work.key);
  };
  const stored = yield* trackPods(work, { job, pods, status, over, onNoted });
  if (isJobFinished(stored)) recordJobFinished(work, stored);
  if (done.fault !== undefined) throw new ReconcileError(done.fault);
}

/** Sets `startTime` on the first reconcile, unless the Job is suspended. */
function started(job: Job, wallUs: number): Job {
  const { spec, status = {} } = job;
  if (status.startTime !== undefined || spec.suspend) return { ...job, status };
  return { ...job, status: { ...status, startTime: formatRfc3339(wallUs) } };
}

function countsAfter({ active, ready, terminating }: PodsByState, { ended, made }: ManageResult) {
  return {
    active: active.length + made - ended.length,
    ready: ready - ended.filter(isReady).length,
    terminating: terminating.length + ended.length,
  };
}

/** Returns SuccessCriteriaMet once enough pods have succeeded and none is active. */
function successCondition(
  { spec }: Job,
  podsByState: PodsByState,
  done: ManageResult,
  wallUs: number,
): JobCondition | undefined {
  const { completions = 1 } = spec;
  if (podsByState.succeeded < completions || countsAfter(podsByState, done).active > 0)
    return undefined;
  const message = 'Reached expected number of succeeded pods';
  return conditionOf('SuccessCriteriaMet', 'CompletionsReached', message, wallUs);
}

/**
 * The status changes for a Job that was just suspended or resumed. `startTime` is reset, so
 * `activeDeadlineSeconds` doesn't run during a suspension.
 */
function suspension({ context }: JobSync, { spec, status }: Job, wallUs: number): object {
  const before = status?.conditions ?? [];
  const [reason, message] = spec.suspend
    ? (['Suspended', 'Job suspended'] as const)
    : (['Resumed', 'Job resumed'] as const);
  const is = spec.suspend ? 'True' : 'False';
  const wanted = conditionOf('Suspended', `Job${reason}`, message, wallUs, is);
  const conditions = withCondition(before, wanted);
  if (conditions === before) return {};
  recordEvent(context, 'Normal', reason, message);
  return { conditions, startTime: spec.suspend ? undefined : formatRfc3339(wallUs) };
}

/** Source: job_controller.go `recordJobFinished` */
function recordJobFinished({ context }: JobSync, { spec, status }: Job): void {
  const failed = status?.conditions?.find(({ type }) => type === 'Failed');
  if (failed) {
    recordEvent(context, 'Warning', failed.reason ?? '', failed.message ?? '');
    return;
  }
  if (spec.completions !== undefined && (status?.succeeded ?? 0) > spec.completions) {
    const message = 'Too many succeeded pods running after completion count reached';
    recordEvent(context, 'Warning', 'TooManySucceededPods', message);
  }
  recordEvent(context, 'Normal', 'Completed', 'Job completed');
}
