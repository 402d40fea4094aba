import type { HealthLevel, LevelChange } from '../protocol/history.ts';

/** Beyond this many changes, the oldest are dropped. */
export const CHANGES_MAX = 300;

/**
 * Turns a client's results into the levels of a strip. A long run of successes is up, a long run of
 * failures is down, and anything else is partial. A run counts from its first request, so the
 * strip shows how long an outage really lasted.
 */
export class LevelLog {
  /** Oldest first. Replaced on every change, so reports can compare it by identity. */
  changes: readonly LevelChange[] = [];
  readonly #needed: Readonly<Record<'up' | 'down', number>>;
  #run: { level: HealthLevel; atUs: number; length: number } | undefined;

  /** @param needed how many results in a row make a long run */
  constructor(needed: Readonly<Record<'up' | 'down', number>>) {
    this.#needed = needed;
  }

  add(atUs: number, isFailure: boolean): void {
    const level = isFailure ? 'down' : 'up';
    // Nothing contradicts the first run, however short it is.
    if (this.#run?.level !== level) this.#run = { level, atUs, length: this.#run ? 0 : Infinity };
    const run = this.#run;
    run.length++;
    const judged = run.length < this.#needed[level] ? 'partial' : level;
    if (judged === this.changes.at(-1)?.level) return;
    const earlier = this.changes.filter((change) => change.atUs < run.atUs);
    this.changes = [...earlier.slice(1 - CHANGES_MAX), { atUs: run.atUs, level: judged }];
  }
}
