/**
 * CPU accounting: makes heavy commands take virtual time.
 *
 * Key presses are only delivered when virtual time advances, so Ctrl-C could never interrupt a
 * command that computes without waiting. Programs therefore count their work, in units of roughly a
 * microsecond on a laptop, and pause once they have done a lot. Counting instead of timing keeps
 * replays exact.
 *
 * A command line and all its child processes share one account, and an account that has done little
 * work never waits. Busy accounts are rate-limited by two shared leaky buckets. The first holds
 * them to about real time. The second slows a runaway command much further, so that replaying it is
 * cheap.
 *
 * Containers have their own pair of buckets, so a busy pod doesn't slow the reader's commands.
 *
 * Cluster components have no account, so they're never slowed. But the kernel stops one that does
 * `SPIN_WORK_MAX` without waiting, or that spins in another way: see spin-watch.ts.
 */
import type { Process } from './process.ts';
import { LimitError } from './limits.ts';
import type { Task, Timers, Wait } from './wait.ts';

/** How many work units commands can do before virtual time has to advance. */
export const BURST_WORK = 200_000;
/**
 * The burst for labs saved in record format 1. They were recorded without CPU pauses, so they need
 * a larger burst to replay unchanged.
 */
export const FORMAT_1_BURST_WORK = 1_000_000;
/** Work that runs at full speed before throttling starts. */
export const FULL_SPEED_WORK = 4_000_000;
/** How many times slower throttled commands run. */
export const SLOWDOWN = 40;
/** The most work between two points at which a program can pause. */
export const OPERATION_WORK_MAX = 2_000_000;
/** The most work that a component can do without waiting. */
export const SPIN_WORK_MAX = 10 * OPERATION_WORK_MAX;
/** What a loop's pass counts towards that: far more than it takes, so that a spin ends soon. */
const PASS_WORK = 100;

/**
 * An account can do `LIGHT_WORK` units without being throttled. It regains one unit of this
 * allowance every `LIGHT_US`.
 */
const LIGHT_WORK = 20_000;
const LIGHT_US = 500;
/** An account checks whether to pause only after this much work, to avoid setting many timers. */
const BATCH_WORK = 1_000;

/** Costs shared by many programs, in work units. */
export const COST = {
  /** Per character handled in bulk: copied, joined or searched. */
  copy: 1 / 64,
  /** Per character or element handled one at a time. */
  scan: 1 / 12,
  write: 0.5,
  message: 80,
  spawn: 100,
} as const;

/** The processor that all heavy commands of a lab share. */
export class Cpu {
  /** All work counted so far. */
  work = 0;
  readonly timers: Timers;
  readonly burstWork: number;
  readonly hosts: CpuPool = new CpuPool(this);
  readonly containers: CpuPool = new CpuPool(this);

  constructor(timers: Timers, burstWork = BURST_WORK) {
    this.burstWork = burstWork;
    this.timers = timers;
  }
}

/** The pair of leaky buckets that throttles one group of accounts: host commands, or containers. */
export class CpuPool {
  readonly cpu: Cpu;
  #fastEmptyAtUs = 0;
  #slowEmptyAtUs = 0;
  #waiting = 0;

  constructor(cpu: Cpu) {
    this.cpu = cpu;
  }

  /** Empties the buckets so that a new command starts at full speed, unless a command is paused. */
  resetIfIdle(): void {
    if (this.#waiting === 0) this.#fastEmptyAtUs = this.#slowEmptyAtUs = 0;
  }

  /** Adds work to the buckets, and returns the pause it requires, if any. */
  schedule(work: number): Wait<void> | undefined {
    const { nowUs } = this.cpu.timers;
    this.#fastEmptyAtUs = Math.max(this.#fastEmptyAtUs, nowUs) + work;
    this.#slowEmptyAtUs = Math.max(this.#slowEmptyAtUs, nowUs) + work * SLOWDOWN;
    const readyAtUs = Math.max(
      this.#fastEmptyAtUs - this.cpu.burstWork,
      this.#slowEmptyAtUs - FULL_SPEED_WORK * SLOWDOWN,
    );
    return readyAtUs > nowUs ? this.#pause(Math.ceil(readyAtUs - nowUs)) : undefined;
  }

  #pause(delayUs: number): Wait<void> {
    markBusy('R', delayUs);
    return {
      arm: (wake, timers) => {
        let isWaiting = true;
        const leave = (): void => {
          if (isWaiting) this.#waiting--;
          isWaiting = false;
        };
        this.#waiting++;
        const disarm = timers.after(delayUs, () => {
          leave();
          wake();
        });
        return () => {
          leave();
          disarm();
        };
      },
    };
  }
}

export class CpuAccount {
  readonly #pool: CpuPool;
  #unsettled = 0;
  #allowance = LIGHT_WORK;
  #settledAtUs = 0;

  constructor(pool: CpuPool) {
    this.#pool = pool;
  }

  add(work: number): void {
    this.#unsettled += work;
    this.#pool.cpu.work += work;
  }

  get isDue(): boolean {
    return this.#unsettled >= BATCH_WORK;
  }

  *settle(): Task<void> {
    const { timers } = this.#pool.cpu;
    const earned = (timers.nowUs - this.#settledAtUs) / LIGHT_US;
    const left = Math.min(LIGHT_WORK, this.#allowance + earned) - this.#unsettled;
    this.#allowance = Math.max(0, left);
    this.#unsettled = 0;
    this.#settledAtUs = timers.nowUs;
    const pause = left < 0 ? this.#pool.schedule(-left) : undefined;
    if (pause === undefined) return;
    yield pause;
    // Time spent paused doesn't refill the allowance. Otherwise many runaway commands running
    // together could bypass the shared limit.
    this.#settledAtUs = timers.nowUs;
  }
}

interface Payer {
  readonly account: CpuAccount | undefined;
  markBusy?(state: BusyState, forUs: number): void;
}

/** The process states that count towards the load average: running, and waiting for the disk. */
export type BusyState = 'R' | 'D';

/**
 * The process being charged for work. It's a module variable so that pure functions can count their
 * work without being passed a process.
 */
let payer: Payer | undefined;
let operationWork = 0;
let spinWork = 0;

/**
 * For the kernel: sets the process that pays for work from now on.
 *
 * @param earlierWork Its `workSinceWait`, if its thread was only paused to load a module.
 */
export function setChargedProcess(process: Payer | undefined, earlierWork = 0): void {
  payer = process;
  operationWork = 0;
  spinWork = earlierWork;
}

/** For the kernel: what the running thread has done towards `SPIN_WORK_MAX`. */
export function workSinceWait(): number {
  return spinWork;
}

/** Unwinds a thread that has reached the limit. Catching it is no use: the kernel checks too. */
function addSpinWork(work: number): void {
  if (payer === undefined) return;
  spinWork += work;
  if (spinWork > SPIN_WORK_MAX) throw new Error('too much work without waiting');
}

/**
 * Counts one pass of a loop. Call it first in an operation that may return without waiting, such as
 * taking from a queue, so that a loop around that operation can't run forever.
 */
export function countPass(): void {
  addSpinWork(PASS_WORK);
}

/** Records what the current process is about to wait for, for `ps` and the load average. */
export function markBusy(state: BusyState, forUs: number): void {
  payer?.markBusy?.(state, forUs);
}

/** Restarts the count towards `OPERATION_WORK_MAX`. */
export function startOperation(): void {
  operationWork = 0;
}

export function currentAccount(): CpuAccount | undefined {
  return payer?.account;
}

/** For observers: the process whose thread is running, if any. */
export function currentProcess(): Process | undefined {
  return payer as Process | undefined;
}

/** True while a process with an account is running. */
export function isMetered(): boolean {
  return payer?.account !== undefined;
}

/** Runs code without charging the current command, so that the command's limits can't abort it. */
export function unmetered(run: () => void): void {
  const before = payer;
  payer = undefined;
  try {
    run();
  } finally {
    payer = before;
  }
}

/** Counts work in code that cannot pause. Throws a LimitError if one operation does too much. */
export function charge(work: number): void {
  const account = payer?.account;
  // `work` can derive from the reader's input, so it may be NaN, which would corrupt the account.
  if (!(work > 0)) return;
  if (account === undefined) return addSpinWork(work);
  operationWork += work;
  if (operationWork > OPERATION_WORK_MAX) {
    operationWork = 0;
    throw new LimitError('too much work in one operation', OPERATION_WORK_MAX, 'work units');
  }
  account.add(work);
}

const NO_PAUSE: readonly never[] = [];

/** Counts work and pauses if the command has done a lot. Call it as `yield* pace(1)`. */
export function pace(work: number): Iterable<Wait<unknown>, void, unknown> {
  const account = payer?.account;
  if (account === undefined) {
    charge(work);
    return NO_PAUSE;
  }
  operationWork = spinWork = 0;
  account.add(work);
  return account.isDue ? account.settle() : NO_PAUSE;
}
