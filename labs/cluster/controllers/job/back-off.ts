import { parseTimestamp, type Pod } from '../../api/index.ts';
import { EPOCH_SECONDS, SECOND } from '../../kernel/index.ts';

/** Source: job_controller.go `DefaultJobPodFailureBackOff`, `MaxJobPodFailureBackOff` */
const PAUSE_MIN = 10;
const PAUSE_MAX = 600;

/** How often pods of a job have failed in a row, and when the last one did. Units: seconds */
export interface Failures {
  readonly count: number;
  readonly lastAt: number;
}

/**
 * The failures in a row after some more pods have ended: a success begins the count anew.
 *
 * Source: pkg/controller/job/backoff_utils.go `newBackoffRecord`
 */
export function countFailures(
  before: Failures | undefined,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): Failures | undefined {
  const lastSuccess = Math.max(-Infinity, ...succeeded.map(endOf));
  const ends = failed.map(endOf).filter((at) => at > lastSuccess);
  const known = succeeded.length === 0 ? before : undefined;
  if (ends.length === 0) return known;
  return { count: (known?.count ?? 0) + ends.length, lastAt: Math.max(...ends) };
}

/** When a pod ended, as well as can be told. Units: seconds. Source: `getFinishedTime` */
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

/** How long no new pod is made: 10 s after one failure, then 20 s, 40 s … Units: microseconds */
export function pauseUs(failures: Failures | undefined, wallUs: number): number {
  if (failures === undefined) return 0;
  let seconds = PAUSE_MIN;
  for (let more = failures.count - 1; more > 0 && seconds < PAUSE_MAX; more--) seconds *= 2;
  const untilUs = (failures.lastAt + Math.min(seconds, PAUSE_MAX) - EPOCH_SECONDS) * SECOND;
  return Math.max(0, untilUs - wallUs);
}
