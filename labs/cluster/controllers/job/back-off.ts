import { parseTimestamp, type Pod } from '../../api/index.ts';
import { EPOCH_SECONDS, SECOND } from '../../kernel/index.ts';

/** Source: job_controller.go `DefaultJobPodFailureBackOff`, `MaxJobPodFailureBackOff` */
const PAUSE_MIN = 10;
const PAUSE_MAX = 600;

/** A Job's consecutive pod failures, and the time of the last one in Unix seconds. */
export interface FailureStreak {
  readonly count: number;
  readonly lastAt: number;
}

/**
 * Updates the consecutive failure count with newly finished pods. A success resets it.
 *
 * Source: pkg/controller/job/backoff_utils.go `newBackoffRecord`
 */
export function countFailures(
  before: FailureStreak | undefined,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): FailureStreak | undefined {
  const lastSuccess = Math.max(-Infinity, ...succeeded.map(endOf));
  const ends = failed.map(endOf).filter((at) => at > lastSuccess);
  const known = succeeded.length === 0 ? before : undefined;
  if (ends.length === 0) return known;
  return { count: (known?.count ?? 0) + ends.length, lastAt: Math.max(...ends) };
}

/** The best estimate of when a pod finished, in Unix seconds. Source: `getFinishedTime` */
function endOf({ metadata, status }: Pod): number {
  const ends = (status?.containerStatuses ?? []).map(({ state }) => {
    return parseTimestamp(state?.terminated?.finishedAt ?? undefined);
  });
  if (ends.length > 0 && !ends.includes(undefined)) return Math.max(...(ends as number[]));
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status === 'False') {
    const since = parseTimestamp(ready.lastTransitionTime ?? undefined);
    if (since !== undefined) return since;
  }
  const deleted = parseTimestamp(metadata.deletionTimestamp);
  if (deleted !== undefined) return deleted - (metadata.deletionGracePeriodSeconds ?? 0);
  return parseTimestamp(metadata.creationTimestamp) ?? 0;
}

/** The remaining back-off before the next pod. It starts at 10 s and doubles with each failure. */
export function remainingBackoffUs(failures: FailureStreak | undefined, wallUs: number): number {
  if (failures === undefined) return 0;
  let seconds = PAUSE_MIN;
  for (let more = failures.count - 1; more > 0 && seconds < PAUSE_MAX; more--) seconds *= 2;
  const untilUs = (failures.lastAt + Math.min(seconds, PAUSE_MAX) - EPOCH_SECONDS) * SECOND;
  return Math.max(0, untilUs - wallUs);
}
