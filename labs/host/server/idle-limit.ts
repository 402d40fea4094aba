import { MINUTE, SECOND } from '../../cluster/kernel/index.ts';
import type { SleepCause } from '../protocol/protocol.ts';

const INACTIVE_MAX_MS = 10 * 60_000;
/** Longer than any timer that a chapter waits for, such as a Deployment's progress deadline. */
const IDLE_MAX_US = 15 * MINUTE;
/**
 * The idle limit while the tab is hidden. It's long enough for a short command to finish, and for a
 * long command to be recognized as a wait.
 */
const HIDDEN_IDLE_MAX_US = 15 * SECOND;

/** Stops an unattended lab's clock, because a reload has to replay all the simulated time. */
export class IdleLimit {
  #activeMs: number;
  #idleFromUs: number;
  #isHidden = false;
  #reached: SleepCause | undefined;

  constructor(nowMs: number, nowUs: number) {
    this.#activeMs = nowMs;
    this.#idleFromUs = nowUs;
  }

  /** Why the clock is stopped, or undefined if it may run. */
  get reached(): SleepCause | undefined {
    return this.#reached;
  }

  noteInput(nowMs: number, nowUs: number): void {
    this.#reached = undefined;
    this.#activeMs = nowMs;
    this.noteWait(nowUs);
  }

  /** The reader asked for the time up to `untilUs` to pass, so it isn't idle time. */
  noteWait(untilUs: number): void {
    this.#idleFromUs = Math.max(this.#idleFromUs, untilUs);
  }

  /**
   * Returning to the tab doesn't count as input. If it did, every glance at the lab would add more
   * simulated time for a reload to replay.
   */
  setHidden(isHidden: boolean, nowMs: number): void {
    this.#isHidden = isHidden;
    if (isHidden) return;
    this.#activeMs = nowMs;
    if (this.#reached === 'hidden') this.#reached = undefined;
  }

  check(nowMs: number, nowUs: number): void {
    if (this.#reached !== undefined) return;
    const idleUs = nowUs - this.#idleFromUs;
    if (idleUs >= IDLE_MAX_US) this.#reached = 'simulated-time';
    else if (this.#isHidden && idleUs >= HIDDEN_IDLE_MAX_US) this.#reached = 'hidden';
    else if (nowMs - this.#activeMs >= INACTIVE_MAX_MS) this.#reached = 'real-time';
  }
}
