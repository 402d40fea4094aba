import { Condition } from './condition.ts';
import type { Timers, Wait } from './wait.ts';

/**
 * The wall clock of every host in a lab: virtual time plus the calendar jumps so far.
 *
 * Dates, ages and expiry use this clock (`wallUs`). Timers and timeouts use virtual time (`nowUs`),
 * which is monotonic, so a jump doesn't affect them.
 */
export class Calendar {
  readonly #clock: Pick<Timers, 'nowUs'>;
  /** For each jump: the virtual time when it happened, and `skippedUs` just after it. */
  readonly #jumps: { readonly atUs: number; readonly skippedUs: number }[] = [];
  readonly #jumped = new Condition();
  #skippedUs = 0;

  constructor(clock: Pick<Timers, 'nowUs'>) {
    this.#clock = clock;
  }

  /** How far the wall clock is ahead of virtual time. */
  get skippedUs(): number {
    return this.#skippedUs;
  }

  /** Wakes at the next jump. A program that sleeps until a date should also wait for this. */
  get jumped(): Wait<void> {
    return this.#jumped.changed;
  }

  jump(byUs: number): void {
    this.#skippedUs += byUs;
    this.#jumps.push({ atUs: this.#clock.nowUs, skippedUs: this.#skippedUs });
    this.#jumped.notify();
  }

  /** What the wall clock read at an earlier virtual time. */
  wallAt(atUs: number): number {
    return atUs + (this.#jumps.findLast((jump) => jump.atUs <= atUs)?.skippedUs ?? 0);
  }
}
