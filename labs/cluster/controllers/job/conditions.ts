import { parseTimestamp, type Job, type JobCondition, type Pod } from '../../api/index.ts';
import { EPOCH_SECONDS, formatRfc3339, SECOND } from '../../kernel/index.ts';

export function conditionOf(
  type: string,
  reason: string,
  message: string,
  wallUs: number,
  status: 'True' | 'False' = 'True',
): JobCondition {
  const now = formatRfc3339(wallUs);
  return { type, status, lastProbeTime: now, lastTransitionTime: now, reason, message };
}

/**
 * Sets a condition, returning the same array if nothing changed. A False condition only replaces an
 * existing one, and is never added.
 *
 * Source: job_controller.go `ensureJobConditionStatus`
 */
export function withCondition(list: JobCondition[], wanted: JobCondition): JobCondition[] {
  const at = list.findIndex(({ type }) => type === wanted.type);
  const known = list[at];
  if (known === undefined) return wanted.status === 'False' ? list : [...list, wanted];
  const isSame = (['status', 'reason', 'message'] as const).every(
    (field) => known[field] === wanted[field],
  );
  return isSame ? list : list.with(at, wanted);
}

/**
 * Returns the condition that ends the Job, if any. That's either one already in the status, or a
 * new FailureTarget for exceeding `backoffLimit` or `activeDeadlineSeconds`.
 *
 * Source: job_controller.go `syncJob`
 */
export function finishingCondition(
  job: Job,
  pods: readonly Pod[],
  failed: number,
  wallUs: number,
): JobCondition | undefined {
  const { backoffLimit = 0 } = job.spec;
  const known = (type: string): JobCondition | undefined =>
    job.status?.conditions?.find((one) => one.type === type && one.status === 'True');
  const before = known('SuccessCriteriaMet') ?? known('FailureTarget');
  if (before) return before;
  const fail = (reason: string, message: string): JobCondition =>
    conditionOf('FailureTarget', reason, message, wallUs);
  if (failed > backoffLimit || hasRestartedTooOften(job, pods)) {
    return fail('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
  }
  const leftUs = deadlineUs(job, wallUs);
  if (leftUs === undefined || leftUs > 0) return undefined;
  return fail('DeadlineExceeded', 'Job was active longer than specified deadline');
}

/** The time left until `activeDeadlineSeconds`, or undefined if no deadline is running. */
export function deadlineUs({ spec, status }: Job, wallUs: number): number | undefined {
  const { activeDeadlineSeconds: seconds, suspend } = spec;
  const start = parseTimestamp(status?.startTime);
  if (seconds === undefined || start === undefined || suspend) return undefined;
  return (start + seconds - EPOCH_SECONDS) * SECOND - wallUs;
}

/**
 * With `restartPolicy: OnFailure` the pod itself doesn't fail, so container restarts count instead.
 *
 * Source: `pastBackoffLimitOnFailure`
 */
function hasRestartedTooOften({ spec }: Job, pods: readonly Pod[]): boolean {
  if (spec.template.spec.restartPolicy !== 'OnFailure') return false;
  const running = pods.filter(({ status }) => {
    return status?.phase === 'Running' || status?.phase === 'Pending';
  });
  const restarts = running
    .flatMap(({ status }) => [
      ...(status?.initContainerStatuses ?? []),
      ...(status?.containerStatuses ?? []),
    ])
    .reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
  const { backoffLimit = 0 } = spec;
  return backoffLimit === 0 ? restarts > 0 : restarts >= backoffLimit;
}

/** Turns SuccessCriteriaMet or FailureTarget into the terminal Complete or Failed condition. */
export function terminalCondition(first: JobCondition, wallUs: number): JobCondition {
  const type = first.type === 'SuccessCriteriaMet' ? 'Complete' : 'Failed';
  return conditionOf(type, first.reason ?? '', first.message ?? '', wallUs);
}
