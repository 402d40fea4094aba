/**
 * The simulation kernel: virtual time and the scheduler for all simulated processes.
 *
 * This isn't a Kubernetes component. It stands in for Linux and the clock, and drives everything
 * that happens in a lab. There is one event queue, ordered by (time, sequence), in whole
 * microseconds. A process is a generator that yields what it is waiting for and is resumed with the
 * result. It can be killed at any such point. Runnable threads run one at a time, in the order they
 * were woken, before the clock advances.
 *
 * The same seed and inputs produce a byte-identical trace in every JavaScript engine. So neither
 * the kernel nor any code built on it may read the real clock, use real randomness or await a
 * promise.
 *
 * An uncaught exception kills only its own process, like a Go panic. In PID 1 it kills only the
 * thread, because the machine can't run without init.
 *
 * Ordinary work takes no virtual time. cpu.ts slows down commands that do a lot of it, and a
 * process that keeps the clock from advancing is stopped: see spin-watch.ts.
 *
 * Not modelled: memory, users and preemption.
 */
import type { BackOffListener } from './back-off-listener.ts';
import { Calendar } from './calendar.ts';
import { currentCause, enterCause, saveCause, type Cause } from './cause.ts';
import { notLoaded, type HostTask } from './modules.ts';
import { limitMessage } from './limits.ts';
import { Cpu, setChargedProcess, unmetered, workSinceWait } from './cpu.ts';
import { FORMAT_1_BURST_WORK, SPIN_WORK_MAX } from './cpu.ts';
import { Decisions } from './decisions.ts';
import { EventQueue } from './queue.ts';
import { Network } from './network.ts';
import type { Host } from './host.ts';
import type { ChangeJournal, Journal } from './journal.ts';
import { isUpstreamPanic, type Process } from './process.ts';
import { KeyedRandom } from './keyed-random.ts';
import { Random } from './random.ts';
import { RuleSet } from './rule-set.ts';
import { defaultSettings, type ClusterSettings } from './settings.ts';
import { SpinWatch, TURNS_MAX } from './spin-watch.ts';
import type { ProgramTap } from './tap.ts';
import type { Thread } from './thread.ts';
import { Trace } from './trace.ts';
import type { CancelWait, Timers } from './wait.ts';

/** An uncaught exception in a program, which means a bug in the simulator. */
export interface Panic {
  readonly atUs: number;
  readonly process: string;
  readonly error: unknown;
}

const PANICS_KEPT = 100;

const QUORUM_DAMAGE =
  "\nThe quorum rule was changed in this lab, which can make the members' logs disagree.\n";

/** The number of kernel steps between progress reports in a long run. */
const STEPS_BETWEEN = 2_000;
/** This much CPU work counts as one step towards `maxSteps`, so heavy runs return sooner. */
const WORK_PER_STEP = 50;

/**
 * A thread that is ready to resume, with its wake-up value and cause. These form a linked list,
 * because most turns have only one and an array would cost more than the entry.
 */
interface Runnable {
  readonly thread: Thread;
  readonly value: unknown;
  readonly cause: Cause | undefined;
  next: Runnable | undefined;
}

/** The state to resume from when the kernel has paused to load a module: see modules.ts. */
interface Stall {
  readonly module: string;
  readonly thread: Thread;
  readonly restoreCause: () => void;
  readonly work: number;
  restOfTurn: Runnable | undefined;
}

export class Kernel implements Timers {
  readonly random: Random;
  readonly keyed: KeyedRandom;
  readonly decisions = new Decisions(this);
  readonly rules = new RuleSet(this);
  readonly spins = new SpinWatch(this);
  programTap: ProgramTap | undefined;
  journal: Journal | undefined;
  changes: ChangeJournal | undefined;
  readonly trace = new Trace();
  readonly calendar = new Calendar(this);
  readonly cpu: Cpu;
  readonly network: Network;
  readonly hosts: Host[] = [];
  /** The first `PANICS_KEPT` panics. Tests assert that this is empty. */
  readonly panics: Panic[] = [];
  /** Whoever builds the cluster sets these before any host boots. */
  settings: ClusterSettings = defaultSettings;
  /** True while a prebuilt cluster gets its own objects, which skip the checks that load code. */
  isInstalling = false;
  /** Set by a host, whose clock and incident checks wait for components to retry. */
  backOffs?: BackOffListener;
  /** Lets a host interrupt every `runTask`, including those of a boot, by yielding. */
  pause: (() => HostTask) | undefined;
  readonly #queue = new EventQueue();
  #firstRunnable: Runnable | undefined;
  #lastRunnable: Runnable | undefined;
  #atRest: (() => void)[] = [];
  #stall: Stall | undefined;
  readonly #afterStall: (() => void)[] = [];
  #observeAtUs = Infinity;
  #observe: (() => void) | undefined;
  #nowUs = 0;
  #steps = 0;
  /** How often threads and timers have run since the clock last moved. */
  #turns = 0;

  constructor(seed: string, isSequential = false) {
    this.random = new Random(seed);
    this.cpu = new Cpu(this, isSequential ? FORMAT_1_BURST_WORK : undefined);
    this.keyed = new KeyedRandom(this.random, isSequential);
    this.network = new Network(this);
  }

  get nowUs(): number {
    return this.#nowUs;
  }

  /** The wall clock, for dates and ages, in microseconds since `EPOCH_SECONDS`. */
  get wallUs(): number {
    return this.#nowUs + this.calendar.skippedUs;
  }

  /** The number of steps run so far, a measure of simulation cost. */
  get steps(): number {
    return this.#steps;
  }

  after(delayUs: number, run: () => void): CancelWait {
    // Treat a NaN delay, such as from `read -t x`, as 0. It would corrupt the queue and the clock.
    const event = this.#queue.add(this.#nowUs + (delayUs > 0 ? Math.round(delayUs) : 0), run);
    return () => {
      event.run = undefined;
    };
  }

  /** Queues a thread to run at the current virtual time. */
  resume(thread: Thread, value: unknown, cause = currentCause()): void {
    const runnable: Runnable = { thread, value, cause, next: undefined };
    if (this.#lastRunnable === undefined) this.#firstRunnable = runnable;
    else this.#lastRunnable.next = runnable;
    this.#lastRunnable = runnable;
  }

  /**
   * Calls `run` once nothing more is due at the current time, before the clock advances. User input
   * should be applied at such a point: a saved lab records only an input's time, so that is where a
   * replay applies it.
   */
  whenSettled(run: () => void): void {
    this.#atRest.push(run);
  }

  /**
   * Calls `observe` just before the clock moves past `atUs`, however the run is sliced. Unlike a
   * timer, this isn't a step, and it must not affect the simulation. It replaces any earlier call.
   */
  observeAt(atUs: number, observe: () => void): void {
    this.#observeAtUs = atUs;
    this.#observe = observe;
  }

  /** When the next step is due, or undefined if nothing is scheduled. */
  get nextAtUs(): number | undefined {
    return this.#firstRunnable ? this.#nowUs : this.#queue.peek()?.atUs;
  }

  /**
   * Runs until virtual time reaches `untilUs`, `maxSteps` steps have run, or the kernel stalls.
   *
   * @returns True if it reached `untilUs`.
   * @throws If the kernel is already stalled.
   */
  run(untilUs: number, maxSteps = Number.MAX_SAFE_INTEGER): boolean {
    if (this.#stall) throw notLoaded(this.#stall.module);
    for (let left = maxSteps; left > 0 && !this.isStalled; left--) {
      const { work } = this.cpu;
      if (!this.#step(untilUs)) {
        this.#moveClock(Math.max(this.#nowUs, untilUs));
        enterCause(undefined, undefined);
        return true;
      }
      left -= Math.floor((this.cpu.work - work) / WORK_PER_STEP);
    }
    enterCause(undefined, undefined);
    return false;
  }

  /** Like `run`, but only runs what is due now, without advancing the clock. */
  settle(maxSteps = Number.MAX_SAFE_INTEGER): boolean {
    return this.run(this.#nowUs, maxSteps);
  }

  /**
   * Like `run`, but continues after the kernel pauses to load a module. Calls `between` every few
   * thousand steps.
   */
  *runTask(untilUs: number, between?: () => void, steps = STEPS_BETWEEN): HostTask {
    yield* this.finishStall();
    while (!this.run(untilUs, steps)) {
      yield* this.finishStall();
      between?.();
      if (this.pause) yield* this.pause();
    }
    if (this.pause) yield* this.pause();
  }

  get isStalled(): boolean {
    return this.#stall !== undefined;
  }

  /**
   * Calls `run` immediately, unless the kernel is paused to load a module. In that case `run` is
   * queued, and called in order once everything due at the current time has run.
   */
  afterStall(run: () => void): void {
    if (this.#stall) this.#afterStall.push(run);
    else run();
  }

  /**
   * If the kernel is paused to load a module, yields the module's name so that the caller loads it,
   * and then runs everything that is still due at the current time.
   */
  *finishStall(): HostTask {
    while (this.#stall) {
      const { module, thread, restoreCause, restOfTurn, work } = this.#stall;
      yield module;
      this.#stall = undefined;
      restoreCause();
      this.#advance(thread, undefined, work);
      this.#runThreads(restOfTurn);
      if (this.isStalled) enterCause(undefined, undefined);
      else this.settle();
      for (const run of this.#afterStall.splice(0)) this.afterStall(run);
    }
  }

  #step(untilUs: number): boolean {
    if (this.#firstRunnable !== undefined) {
      this.#runTurn();
      return true;
    }
    if (this.#atRest.length > 0 && this.#isSettled) {
      enterCause(undefined, undefined);
      for (const run of this.#atRest.splice(0)) this.afterStall(run);
      return true;
    }
    const event = this.#queue.takeUntil(untilUs);
    if (event === undefined) return false;
    this.#steps++;
    this.#moveClock(event.atUs);
    enterCause(this.#unlessExpired(event.cause), undefined);
    if (++this.#turns > TURNS_MAX && !this.spins.admit('timer')) return true;
    // Timer and packet callbacks don't belong to any process.
    this.guard(undefined, event.run!);
    return true;
  }

  #moveClock(toUs: number): void {
    if (toUs > this.#nowUs) this.#turns = 0;
    while (this.#observeAtUs < toUs) {
      this.#nowUs = this.#observeAtUs;
      this.#observeAtUs = Infinity;
      this.#observe!();
    }
    this.#nowUs = toUs;
  }

  get #isSettled(): boolean {
    const next = this.#queue.peek();
    return next === undefined || next.atUs > this.#nowUs;
  }

  /** One turn: every thread that was runnable when the turn began. */
  #runTurn(): void {
    const turn = this.#firstRunnable;
    this.#firstRunnable = this.#lastRunnable = undefined;
    this.#steps++;
    this.#runThreads(turn);
  }

  #runThreads(turn: Runnable | undefined): void {
    for (let runnable = turn; runnable !== undefined; runnable = runnable.next) {
      if (this.#stall) {
        this.#stall.restOfTurn = runnable;
        return;
      }
      const { thread, value, cause } = runnable;
      if (thread.isDone) continue;
      const { process } = thread;
      enterCause(this.#unlessExpired(cause), thread.cause);
      if (process.state === 'stopped') this.#park(runnable);
      else if (++this.#turns > TURNS_MAX) this.#advanceWatched(thread, value);
      else this.#advance(thread, value);
    }
  }

  #park({ thread, value, cause }: Runnable): void {
    thread.process.park(() => this.resume(thread, value, cause));
  }

  #unlessExpired(cause: Cause | undefined): Cause | undefined {
    return cause?.isOver(this.#nowUs) ? undefined : cause;
  }

  #advanceWatched(thread: Thread, value: unknown): void {
    if (!this.spins.admit(thread)) return;
    const last = this.#lastRunnable;
    const { size } = this.#queue;
    this.#advance(thread, value);
    if (this.#lastRunnable !== last || this.#queue.size > size) this.spins.noteWake(thread.process);
  }

  #advance(thread: Thread, value: unknown, earlierWork = 0): void {
    setChargedProcess(thread.process, earlierWork);
    try {
      const request = thread.advance(value);
      const work = workSinceWait();
      setChargedProcess(undefined);
      if (work > SPIN_WORK_MAX) this.spins.stop(thread);
      if (request === undefined) return;
      const restoreCause = saveCause();
      this.#stall = { module: request.name, thread, restoreCause, work, restOfTurn: undefined };
    } catch (error) {
      const hasSpun = workSinceWait() > SPIN_WORK_MAX;
      setChargedProcess(undefined);
      if (hasSpun) this.spins.stop(thread);
      else this.#panic(thread.process, error);
    }
  }

  /** Runs a callback, recording any exception as a panic instead of propagating it. */
  guard(owner: Process | undefined, run: () => void): void {
    try {
      unmetered(run);
    } catch (error) {
      this.notePanic(owner, error);
    }
  }

  /**
   * Runs a callback on behalf of a process but outside its threads. If the callback throws, the
   * process crashes.
   */
  runAs(process: Process, run: () => void): void {
    try {
      unmetered(run);
    } catch (error) {
      this.#panic(process, error);
    }
  }

  /** Records an exception that the caller caught, both in `panics` and in the trace. */
  notePanic(owner: Process | undefined, error: unknown): void {
    const from = owner?.title ?? 'kernel';
    this.keepPanic(from, error);
    this.trace.add({ atUs: this.#nowUs, kind: 'panic', from, what: String(error) });
  }

  /**
   * Records an exception in `panics` only. Observers use this, since they mustn't change the trace.
   */
  keepPanic(process: string, error: unknown): void {
    if (this.panics.length < PANICS_KEPT) {
      this.panics.push({ atUs: this.#nowUs, process, error });
    }
  }

  #panic(process: Process, error: unknown): void {
    const message = process.account && limitMessage(error);
    if (message !== undefined) return process.abort(message);
    // Raft's invariants rest on quorums that overlap, so this is the edit's damage and not a bug.
    if (isUpstreamPanic(error) && this.rules.wasEverEdited('quorum')) {
      return process.crash(error, QUORUM_DAMAGE);
    }
    this.notePanic(process, error);
    process.crash(error);
  }
}
