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
 * The list with a condition in it, or the list itself where that says nothing new. That something
 * is not so is only said where it was.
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
 * Why a job is to end, before one looks at what its pods have done: what was found earlier holds,
 * then come its limits.
 *
 * Source: job_controller.go `syncJob`
 */
export function whyOver(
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

/** How long a job may still take; undefined where nobody limits it. */
export function deadlineUs({ spec, status }: Job, wallUs: number): number | undefined {
  const { activeDeadlineSeconds: seconds, suspend } = spec;
  const start = parseTimestamp(status?.startTime);
  if (seconds === undefined || start === undefined || suspend) return undefined;
  return (start + seconds - EPOCH_SECONDS) * SECOND - wallUs;
}

/**
 * A pod that is started again where it is does not fail, so its restarts count.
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

/** The last word on a job, once the first one on its end is written and its pods are counted. */
export function lastCondition(first: JobCondition, wallUs: number): JobCondition {
  const type = first.type === 'SuccessCriteriaMet' ? 'Complete' : 'Failed';
  return conditionOf(type, first.reason ?? '', first.message ?? '', wallUs);
}
