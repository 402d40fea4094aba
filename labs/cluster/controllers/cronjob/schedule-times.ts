import { parseTimestamp, type CronJob } from '../../api/index.ts';
import type { CronSchedule } from '../../api/cron-schedule.ts';

/** Missing more start times than this triggers a TooManyMissedTimes warning. */
const MISSED_MAX = 100;

/** Times are in Unix seconds. */
export interface ScheduleTimes {
  /** The latest scheduled time that has passed without a Job being started, if any. */
  readonly at: number | undefined;
  readonly nextAt: number;
  readonly hasMissedMany: boolean;
}

/**
 * Finds the scheduled time that is due now. If several were missed, only the latest counts.
 *
 * Source: pkg/controller/cronjob/utils.go `mostRecentScheduleTime`, `nextScheduleTimeDuration`
 *
 * @returns undefined for a schedule that never fires, such as February 31
 */
export function findScheduleTimes(
  { metadata, spec, status }: CronJob,
  schedule: CronSchedule,
  now: number,
): ScheduleTimes | undefined {
  const last = parseTimestamp(status?.lastScheduleTime ?? metadata.creationTimestamp) ?? now;
  const { startingDeadlineSeconds: deadline = Infinity } = spec;
  const first = schedule.next(Math.max(last, now - deadline));
  if (first === undefined) return undefined;
  if (first > now) {
    return { at: undefined, nextAt: schedule.next(last) ?? first, hasMissedMany: false };
  }
  const second = schedule.next(first) ?? Infinity;
  const missed = Math.floor((now - first) / (second - first)) + 1;
  // Skip ahead to the last few missed times instead of iterating over all of them.
  const from = missed > 2 ? first + (missed - 2) * (second - first) - 1 : first - 1;
  let at: number | undefined;
  let nextAt = schedule.next(from);
  for (; nextAt !== undefined && nextAt <= now; nextAt = schedule.next(nextAt)) at = nextAt;
  return { at, nextAt: nextAt ?? Infinity, hasMissedMany: missed > MISSED_MAX };
}
