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

/** How long nothing must be pending, since a deadline's effect follows a moment after it. */
const BEFORE_REST_US = 10 * SECOND;
/** Looking for what's pending reads the whole cluster, so it isn't done on every tick. */
const REST_CHECK_US = 5 * SECOND;

/**
 * Stops an unattended lab's clock, because a reload has to replay all the simulated time.
 *
 * The clock rests while nothing is pending, which the reader doesn't have to end. If something
 * stays pending, it runs up to a limit, and the page then says that the lab is paused.
 */
export class IdleLimit {
  #activeMs: number;
  #idleFromUs: number;
  #isHidden = false;
  #reached: SleepCause | undefined;
  #isResting = false;
  #checkedUs = 0;
  #pendingUs = 0;

  constructor(nowMs: number, nowUs: number) {
    this.#activeMs = nowMs;
    this.#idleFromUs = nowUs;
  }

  /** Why the clock is stopped, or undefined if it may run. */
  get reached(): SleepCause | undefined {
    return this.#reached;
  }

  get isResting(): boolean {
    return this.#isResting;
  }

  maybeRest(nowUs: number, isPending: () => boolean): void {
    if (nowUs - this.#checkedUs < REST_CHECK_US) return;
    this.#checkedUs = nowUs;
    if (isPending()) this.#pendingUs = nowUs;
    this.#isResting = nowUs - Math.max(this.#idleFromUs, this.#pendingUs) >= BEFORE_REST_US;
  }

  /** A rest costs a replay nothing, so it doesn't count toward the limit on real time. */
  endRest(nowMs: number): void {
    if (this.#isResting) this.#activeMs = nowMs;
    this.#isResting = false;
  }

  noteInput(nowMs: number, nowUs: number): void {
    this.#isResting = false;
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
    if (this.#reached !== undefined || this.#isResting) return;
    const idleUs = nowUs - this.#idleFromUs;
    if (idleUs >= IDLE_MAX_US) this.#reached = 'simulated-time';
    else if (this.#isHidden && idleUs >= HIDDEN_IDLE_MAX_US) this.#reached = 'hidden';
    else if (nowMs - this.#activeMs >= INACTIVE_MAX_MS) this.#reached = 'real-time';
  }
}
