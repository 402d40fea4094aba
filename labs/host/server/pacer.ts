import { HOUR, MILLISECOND, SECOND } from '../../cluster/kernel/index.ts';
import type { ClockState, SleepCause } from '../protocol/protocol.ts';
import type { Session } from '../session.ts';
import { IdleLimit } from './idle-limit.ts';
import { OutsidePrograms } from './outside-programs.ts';
import {
  deadlineOf,
  findWait,
  speedOf,
  waitForCheck,
  waitForPause,
  type Wait,
} from '../waits/index.ts';

/** The longest that the simulation runs before yielding to the event loop. */
const SLICE_MS = 8;
/** How many kernel steps run between checks of the real clock. */
const STEPS_PER_CLOCK_CHECK = 200;
/** If the simulation falls behind by more than this much real time, it doesn't try to catch up. */
const LAG_MS = 250;
/** The tick interval when idle, and while the reader is typing. */
const IDLE_TICK_MS = 50;
const BUSY_TICK_MS = 12;
/** A quiet lab ticks on each half second of virtual time, so the page's clock stays even. */
const QUIET_TICK_US = SECOND / 2;
/** How long after a keystroke the reader still counts as typing. */
const TYPING_MS = 1_500;

/**
 * The most virtual time to fast-forward after one action, because a reload has to replay it all.
 */
const FAST_FORWARD_MAX_US = HOUR;

/** A host's real clock and timers, in milliseconds. */
export interface HostClock {
  now(): number;
  /** Calls `run` after about `ms`. */
  later(run: () => void, ms: number): void;
}

/**
 * Advances a session's virtual time at a multiple of real time, in short slices. A slice overruns
 * `SLICE_MS` by at most `STEPS_PER_CLOCK_CHECK` steps.
 */
export class Pacer {
  readonly outsidePrograms: OutsidePrograms;
  readonly #session: Session;
  readonly #clock: HostClock;
  readonly #afterSlice: () => void;
  #speed: number;
  #lastMs: number;
  #typedMs = -TYPING_MS;
  readonly #idle: IdleLimit;
  /** The virtual time of the reader's last action. */
  #seenUs: number;
  /** If undefined, only the waits in solutions and incident checks are fast-forwarded. */
  isFastForwardOn: boolean | undefined;
  #wait: Wait | undefined;
  /**
   * True while a command, a solution or an external program is waiting for virtual time to pass.
   */
  #isWaiting = false;
  /** Disables the idle limit, because external programs may be using the lab unattended. */
  isKeptAwake = false;
  /** The virtual time to run up to. Any fraction of a microsecond carries over to the next tick. */
  #targetUs: number;
  #skipFromUs = 0;
  #skipToUs = 0;
  #isStopped = false;
  /** The pending tick. A timer can't be cancelled, so one that has been replaced does nothing. */
  #armed: { readonly ms: number } | undefined;
  /** How long a quiet lab chose to wait, which doesn't count as falling behind. */
  #quietMs = 0;
  /** Whether nothing is happening that a reader would see. */
  isQuiet = (): boolean => false;
  /** Whether anything in a quiet lab is waiting for time to pass. */
  isPending = (): boolean => true;

  /** @param speed Virtual seconds per real second. 0 is paused. */
  constructor(session: Session, clock: HostClock, speed: number, afterSlice: () => void) {
    this.#session = session;
    this.#clock = clock;
    this.outsidePrograms = new OutsidePrograms((id) => session.isRequestOpen(id), clock);
    this.#speed = speed;
    this.#afterSlice = afterSlice;
    this.#lastMs = clock.now();
    this.#idle = new IdleLimit(this.#lastMs, session.nowUs);
    this.#targetUs = this.#seenUs = session.nowUs;
    this.#arm(0);
  }

  get speed(): number {
    return this.#speed;
  }

  /** True if the clock is stopped until the next input. */
  get isAsleep(): boolean {
    return this.sleepCause !== undefined;
  }

  get sleepCause(): SleepCause | undefined {
    return this.#idle.reached;
  }

  /** True while the clock stands still because nothing is pending. `refresh` ends that too. */
  get isResting(): boolean {
    return this.#idle.isResting;
  }

  /** True while the clock runs at 1×, and no command or external program is waiting for it. */
  get isInRealTime(): boolean {
    const isAwaited = this.#isWaiting || this.isKeptAwake || this.skipUs > 0;
    return this.#speed === 1 && !this.isAsleep && !isAwaited;
  }

  /** True while virtual time is behind its target. */
  get isBusy(): boolean {
    return this.#session.nowUs < this.#untilUs;
  }

  get #untilUs(): number {
    return Math.floor(Math.max(this.#targetUs, this.#skipToUs));
  }

  /** The virtual time that remains of the current skip. */
  get skipUs(): number {
    return Math.max(0, this.#skipToUs - this.#session.nowUs);
  }

  get fastForward(): ClockState['fastForward'] {
    if (this.skipUs > 0) return { fromUs: this.#skipFromUs, untilUs: this.#skipToUs };
    const wait = this.#wait;
    if (wait === undefined) return undefined;
    const fromUs = wait.process.startedAtUs;
    if (wait.limitUs === undefined) return { fromUs };
    return { fromUs, untilUs: Math.max(this.#session.nowUs, deadlineOf(wait)) };
  }

  /** @param speed Virtual seconds per real second. 0 pauses. */
  setSpeed(speed: number): void {
    this.#wake();
    this.#speed = speed;
    if (speed === 0) this.#targetUs = this.#session.nowUs;
    this.#arm(0);
  }

  skip(byUs: number): void {
    this.#wake();
    if (this.skipUs === 0) this.#skipFromUs = this.#session.nowUs;
    this.#skipToUs = Math.max(this.#skipToUs, this.#session.nowUs) + byUs;
    this.#idle.noteWait(this.#skipToUs);
    this.#arm(0);
  }

  /**
   * Call after an input. The pacer then ticks faster for a while, so that effects show promptly.
   */
  hurry(): void {
    this.#wake();
    this.#typedMs = this.#clock.now();
    this.#afterSlice();
    this.#arm(0);
  }

  setHidden(isHidden: boolean): void {
    this.#follow();
    this.#idle.setHidden(isHidden, this.#clock.now());
    this.#arm(0);
  }

  /** Reports soon, even if the lab is quiet or paused. It doesn't count as an input. */
  refresh(): void {
    this.#follow();
    this.#idle.endRest(this.#clock.now());
    this.#arm(0);
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Resets the idle limit after an action by the reader. */
  #wake(): void {
    this.#follow();
    this.#idle.noteInput(this.#clock.now(), this.#session.nowUs);
    this.#seenUs = this.#session.nowUs;
  }

  #arm(ms: number): void {
    if (this.#isStopped || (this.#armed && this.#armed.ms <= IDLE_TICK_MS)) return;
    const armed = { ms };
    this.#armed = armed;
    this.#clock.later(() => {
      if (this.#armed === armed) this.#tick();
    }, ms);
  }

  #tick(): void {
    this.#armed = undefined;
    if (this.#isStopped) return;
    this.#follow();
    if (this.#speed > 0 && !this.isKeptAwake) {
      this.#idle.check(this.#clock.now(), this.#session.nowUs);
    }
    this.#slice();
    if (this.#mayRest) this.#idle.maybeRest(this.#session.nowUs, this.isPending);
    this.#afterSlice();
    if (this.#isStopped || this.isResting) return;
    const isTyping = this.#clock.now() - this.#typedMs < TYPING_MS;
    if (!this.isBusy) this.#quietMs = 0;
    if (this.#session.isStalled) this.#arm(BUSY_TICK_MS);
    else if (this.isBusy) this.#arm(0);
    else if (this.isQuiet()) this.#tickQuietly();
    else if (this.#speed > 0 && !this.isAsleep) this.#arm(isTyping ? BUSY_TICK_MS : IDLE_TICK_MS);
    // While paused, keep ticking briefly after an input so that throttled reports are still sent.
    else if (isTyping) this.#arm(IDLE_TICK_MS);
  }

  get #mayRest(): boolean {
    return this.isInRealTime && !this.isBusy && !this.#session.isStalled && this.isQuiet();
  }

  #tickQuietly(): void {
    this.#quietMs = Math.ceil(
      (QUIET_TICK_US - (this.#session.nowUs % QUIET_TICK_US)) / MILLISECOND,
    );
    this.#arm(this.#quietMs);
  }

  /** The reader's chosen speed, unless a wait is being fast-forwarded. */
  get #speedNow(): number {
    return this.#wait ? Math.max(this.#speed, speedOf(this.#wait)) : this.#speed;
  }

  #updateWait(): void {
    const { cluster, incident, isSolving, nowUs, player } = this.#session;
    const check = incident?.check.process;
    const mayWait = this.#speed > 0 && !this.isAsleep && nowUs - this.#seenUs < FAST_FORWARD_MAX_US;
    const found = mayWait
      ? (waitForCheck(check) ?? waitForPause(player.pause, nowUs) ?? findWait(cluster))
      : undefined;
    const hasOutsideProgram = this.outsidePrograms.isActive();
    const isWaiting = found !== undefined || hasOutsideProgram || (mayWait && isSolving);
    // The slice in which a wait ends still counts as waiting time, not as idle time.
    if (isWaiting || this.#isWaiting) this.#idle.noteWait(nowUs);
    this.#isWaiting = isWaiting;
    const isOn = this.isFastForwardOn ?? (isSolving || check !== undefined);
    const isAllowed = !hasOutsideProgram || found?.process === check;
    const wait = isOn && isAllowed ? found : undefined;
    // When a wait ends, drop its backlog, so that the clock doesn't keep fast-forwarding.
    const startedUs = this.#wait?.process.startedAtUs;
    if (this.#wait && startedUs !== wait?.process.startedAtUs) this.#targetUs = nowUs;
    this.#wait = wait;
  }

  /** Advances the target by the real time elapsed since the last call, times the speed. */
  #follow(): void {
    this.#updateWait();
    const nowMs = this.#clock.now();
    const passedMs = Math.max(0, nowMs - this.#lastMs);
    this.#lastMs = nowMs;
    const speedUs = this.isAsleep || this.isResting ? 0 : this.#speedNow * MILLISECOND;
    const baseUs = Math.max(this.#targetUs, this.#session.nowUs);
    const lagUs = LAG_MS * speedUs + this.#quietMs * MILLISECOND;
    this.#targetUs = Math.min(baseUs + passedMs * speedUs, this.#session.nowUs + lagUs);
    if (this.#wait) this.#targetUs = Math.min(this.#targetUs, deadlineOf(this.#wait));
  }

  #slice(): void {
    const endMs = this.#clock.now() + SLICE_MS;
    const untilUs = this.#untilUs;
    while (!this.#session.isStalled && !this.#session.advance(untilUs, STEPS_PER_CLOCK_CHECK)) {
      if (this.#clock.now() >= endMs || this.#wait?.process.state === 'exited') return;
    }
  }
}
