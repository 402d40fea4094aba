/* When a question comes back. It uses elapsed time only, so time zones don't matter. */
import type { History } from '../../progress/practice/history.ts';

const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;
/** By the number of right answers in a row. */
const INTERVALS_DAYS = [1, 3, 7, 21, 60];
/** So that someone who reviews each morning doesn't find yesterday's questions not quite due. */
const EARLY_MS = 4 * HOUR_MS;

export interface Schedule {
  /** Right answers in a row. It's 0 after a miss. */
  readonly level: number;
  readonly answeredMs: number;
  readonly waitMs: number;
}

/** A miss in a chapter or a checkpoint is due at once. */
export function firstSchedule(isRight: boolean, answeredMs: number): Schedule {
  return isRight ? atLevel(1, answeredMs) : { level: 0, answeredMs, waitMs: 0 };
}

function atLevel(level: number, answeredMs: number): Schedule {
  const days = INTERVALS_DAYS[level] ?? INTERVALS_DAYS.at(-1)!;
  return { level, answeredMs, waitMs: days * DAY_MS - EARLY_MS };
}

/** A right answer counts only if it was due, so the same one from two devices counts once. */
export function replay(first: Schedule | undefined, history: History): Schedule | undefined {
  let schedule = first;
  for (const [at, { atMs, isCheckpoint, isRight }] of history.entries()) {
    if (!isRight) schedule = isCheckpoint ? firstSchedule(false, atMs) : atLevel(0, atMs);
    // `first` has its page's latest answer time, which may be after the first try.
    else if (at === 0 || isDue(schedule!, atMs))
      schedule = atLevel((schedule?.level ?? 0) + 1, atMs);
  }
  return schedule;
}

export function isDue({ answeredMs, waitMs }: Schedule, nowMs: number): boolean {
  // An answer from far in the future had a wrong clock, and would never come back.
  const isMisdated = answeredMs - nowMs > INTERVALS_DAYS.at(-1)! * DAY_MS;
  return isMisdated || Math.max(0, nowMs - answeredMs) >= waitMs;
}
