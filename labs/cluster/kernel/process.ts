import type { RuleName } from '../../rules/index.ts';
import { PIPE_CAPACITY } from './pipe.ts';
import { MIB } from './limits.ts';
import { COST, countPass, CpuAccount, pace, type BusyState, type CpuPool } from './cpu.ts';
import { currentCause, isCauseHidden, type Cause } from './cause.ts';
import { Condition } from './condition.ts';
import type { Host } from './host.ts';
import type { Kernel } from './kernel.ts';
import type { NetworkNamespace } from './network-namespace.ts';
import type { Environment } from './program.ts';
import type { Random } from './random.ts';
import { signalNumbers, type Exit, type Signal } from './signal.ts';
import type { Stream, StreamError } from './stream.ts';
import { Thread } from './thread.ts';
import { never, type Task, type Wait } from './wait.ts';

/** Something that is released when its process exits, such as a socket. */
export interface Resource {
  /** Called once, on exit. `isPowerLoss` is true if the whole host lost power. */
  release(isPowerLoss: boolean): void;
}

export interface ProcessOptions {
  readonly pid: number;
  readonly parentPid: number;
  readonly group: number;
  readonly host: Host;
  readonly argv: readonly string[];
  readonly env: Environment;
  readonly cwd: string;
  /**
   * The streams for file descriptors 0, 1, 2 and so on. They're released when the process exits.
   */
  readonly streams: readonly Stream[];
  readonly isolation: Isolation | undefined;
  /** True if an interactive shell started the process. */
  readonly isTyped: boolean;
}

/** A container's namespaces. Its processes share everything else with the host. */
export interface Isolation {
  /** The pod's network namespace, or the host's. */
  readonly netns: NetworkNamespace;
  /** Host files and directories that are mounted into the container. */
  readonly mounts: readonly Mount[];
}

export interface Mount {
  /** The path inside the container. */
  readonly at: string;
  /** The source path on the host. */
  readonly from: string;
  /** Set for NFS: `from` is then a path on this host. */
  readonly server?: Host;
  readonly isReadOnly?: boolean;
}

/**
 * A running program, with its PID, threads, file descriptors and signal handlers. After it exits,
 * none of its threads run again and all its resources are released.
 */
export class Process {
  readonly pid: number;
  /** The parent's PID, which becomes 1 when the parent exits. */
  parentPid: number;
  /** The error from the most recent failed write. */
  writeError: StreamError | undefined;
  readonly host: Host;
  readonly argv: readonly string[];
  /**
   * For observers: what the process is running. It starts as `argv`, follows `exec`, and a program
   * may replace it with its parsed arguments. It's empty for a subshell.
   */
  command: readonly string[];
  readonly env: Environment;
  readonly startedAtUs: number;
  /** A per-process generator, derived from the lab's seed, host, boot count, PID and name. */
  readonly random: Random;
  group: number;
  cwd: string;
  /** Set for the processes of a container. */
  readonly isolation: Isolation | undefined;
  /** True for an interactive shell and everything it starts. */
  isTyped: boolean;
  /** The user input or hidden check that started this process, and so caused all its actions. */
  readonly cause: Cause | undefined;
  /**
   * The CPU account shared by a command and its children: see cpu.ts. Cluster components have none.
   */
  account: CpuAccount | undefined;
  state: 'running' | 'stopped' | 'exited' = 'running';
  /** The most recent wait for the CPU or the disk. */
  busy: { readonly state: BusyState; readonly untilUs: number } | undefined;
  exit: Exit | undefined;
  /** True for a host's PID 1, which ignores signals that it has no handler for. */
  isInit = false;
  /**
   * True for a container's PID 1, which ignores unhandled signals except SIGKILL and SIGSTOP.
   *
   * Source: pid_namespaces(7)
   */
  isContainerInit = false;
  /** Returns a plain snapshot of the program's state, for diagrams and lab checks. */
  view: (() => unknown) | undefined;
  readonly streams: Stream[];
  /** By number, in starting order. That is cheaper than hashing each new thread for a set. */
  readonly #threads = new Map<number, Thread>();
  #threadsStarted = 0;
  readonly #resources = new Set<Resource>();
  readonly #handlers = new Map<Signal, (() => void) | 'ignore'>();
  /** Callbacks deferred until SIGCONT. */
  readonly #parked: (() => void)[] = [];
  readonly #pending = new Set<Signal>();
  readonly #ended = new Condition();
  readonly #halted = new Condition();

  constructor(options: ProcessOptions) {
    this.pid = options.pid;
    this.parentPid = options.parentPid;
    this.group = options.group;
    this.host = options.host;
    this.command = this.argv = options.argv;
    this.env = options.env;
    this.cwd = options.cwd;
    this.isolation = options.isolation;
    this.streams = options.streams.map((stream) => stream.retain());
    this.startedAtUs = this.kernel.nowUs;
    this.isTyped = options.isTyped;
    this.cause = options.isTyped || isCauseHidden() ? currentCause() : undefined;
    this.cause?.count(1, this.startedAtUs);
    const { argv, host, pid } = options;
    const name = `${host.name}/${host.bootCount}/${pid}/${argv[0] ?? ''}`;
    this.random = this.kernel.random.fork(name);
  }

  get kernel(): Kernel {
    return this.host.kernel;
  }

  get cpuPool(): CpuPool {
    return this.isolation ? this.kernel.cpu.containers : this.kernel.cpu.hosts;
  }

  get netns(): NetworkNamespace {
    return this.isolation?.netns ?? this.host.netns;
  }

  /** A label such as `cp-1/kube-apiserver[512]`. */
  get title(): string {
    return `${this.host.name}/${this.argv[0] ?? ''}[${this.pid}]`;
  }

  /** Monotonic time, for timeouts and durations. */
  get nowUs(): number {
    return this.host.kernel.nowUs;
  }

  /** The wall clock, for dates, ages and expiry. A calendar jump moves it ahead of `nowUs`. */
  get wallUs(): number {
    return this.host.kernel.wallUs;
  }

  /** Wakes with the exit status, immediately if the process has already exited. */
  get exited(): Wait<Exit> {
    return {
      arm: (wake, timers) => {
        if (this.exit === undefined) {
          return this.#ended.changed.arm(() => wake(this.exit!), timers);
        }
        wake(this.exit);
        return () => undefined;
      },
    };
  }

  /** Wakes when a signal stops the process, immediately if it is already stopped. */
  get stopped(): Wait<void> {
    return {
      arm: (wake, timers) => {
        if (this.state !== 'stopped') return this.#halted.changed.arm(wake, timers);
        wake(undefined);
        return () => undefined;
      },
    };
  }

  /** Starts a thread, like Go's `go` statement. It is cancelled when the process exits. */
  go(task: Task<unknown>): Thread {
    countPass();
    const number = this.#threadsStarted++;
    const thread = new Thread(this, task, () => this.#threads.delete(number));
    this.#threads.set(number, thread);
    this.kernel.resume(thread, undefined);
    return thread;
  }

  /** Puts this process and its future children under the CPU and size limits for commands. */
  meter(): void {
    this.account ??= new CpuAccount(this.cpuPool);
  }

  markBusy(state: BusyState, forUs: number): void {
    const { nowUs } = this.kernel;
    this.busy = { state, untilUs: nowUs + forUs };
    this.host.load.add(nowUs, nowUs + forUs);
  }

  /** Registers a resource to be released when the process exits, or by the returned function. */
  hold(resource: Resource): () => void {
    this.#resources.add(resource);
    return () => this.#resources.delete(resource) && resource.release(false);
  }

  unhold(resource: Resource): void {
    this.#resources.delete(resource);
  }

  /** Calls `run` in a new thread whenever a reader edits or restores the rule, until this exits. */
  onRuleChange(name: RuleName, run: () => void): void {
    const release = this.kernel.rules.onChange((changed) => {
      if (changed === name) this.go(asTask(run));
    });
    this.hold({ release });
  }

  /** Reads from stdin. Returns '' at end of file. */
  *read(): Task<string> {
    countPass();
    const stream = this.streams[0];
    return stream === undefined ? '' : yield* stream.read();
  }

  /** Writes to stdout. Raises SIGPIPE if the reading end is closed. */
  *print(text: string): Task<void> {
    yield* this.writeTo(1, text);
  }

  /** Writes to stderr. */
  *warn(text: string): Task<void> {
    yield* this.writeTo(2, text);
  }

  /** Writes to a file descriptor. Returns true if all the text was written. */
  *writeTo(descriptor: number, text: string): Task<boolean> {
    countPass();
    if (text === '') return true;
    if (this.account !== undefined) {
      if (text.length > MIB) return yield* this.#writeInChunks(descriptor, text);
      yield* pace(COST.write + text.length * COST.copy);
    }
    if (this.isTyped) this.kernel.programTap?.wrote(this, text);
    if (descriptor === 2) this.kernel.changes?.noteError(this, text);
    const error = yield* this.streams[descriptor]?.write(text) ?? noStream();
    if (error === 'EPIPE') {
      this.signal('SIGPIPE');
      if (this.state === 'exited') yield never;
    }
    if (error !== undefined) this.writeError = error;
    return error === undefined;
  }

  *#writeInChunks(descriptor: number, text: string): Task<boolean> {
    for (let at = 0; at < text.length;) {
      let end = at + PIPE_CAPACITY;
      // Keeps a surrogate pair together.
      if ((text.codePointAt(end - 1) ?? 0) > 0xffff) end++;
      if (!(yield* this.writeTo(descriptor, text.slice(at, end)))) return false;
      at = end;
    }
    return true;
  }

  /** Installs a signal handler. 'ignore' ignores the signal, and undefined restores the default. */
  onSignal(signal: Signal, handler: (() => void) | 'ignore' | undefined): void {
    if (handler === undefined) this.#handlers.delete(signal);
    else this.#handlers.set(signal, handler);
  }

  /**
   * Delivers a signal. SIGKILL and SIGSTOP can't be caught. Other signals run their handler, if
   * any, and stay pending until SIGCONT if the process is stopped.
   */
  signal(signal: Signal): void {
    if (this.state === 'exited') return;
    if (!this.isTyped) this.kernel.changes?.noteAction(this.host, this.name, signal);
    if (signal === 'SIGCONT') this.#continue();
    else if (this.state === 'stopped' && signal !== 'SIGKILL' && signal !== 'SIGSTOP') {
      this.#pending.add(signal);
      return;
    }
    const handler = this.#handlers.get(signal);
    if (signal !== 'SIGKILL' && signal !== 'SIGSTOP' && handler !== undefined) {
      if (handler !== 'ignore') this.kernel.runAs(this, handler);
      return;
    }
    if (signal === 'SIGCONT' || signal === 'SIGWINCH' || this.isInit) return;
    if (this.isContainerInit && signal !== 'SIGKILL' && signal !== 'SIGSTOP') return;
    if (signal === 'SIGSTOP' || signal === 'SIGTSTP') {
      this.state = 'stopped';
      this.#halted.notify();
    } else {
      this.end({ code: 128 + signalNumbers[signal], signal });
    }
  }

  /** Terminates the process immediately: cancels its threads and closes its streams and sockets. */
  end(exit: Exit, isPowerLoss = false): void {
    if (this.state === 'exited') return;
    this.state = 'exited';
    this.exit = exit;
    this.cause?.count(-1, this.nowUs);
    for (const thread of this.#threads.values()) thread.cancel();
    this.#threads.clear();
    for (const resource of this.#resources) {
      this.kernel.guard(this, () => resource.release(isPowerLoss));
    }
    this.#resources.clear();
    for (const stream of this.streams) this.kernel.guard(this, () => stream.release());
    this.host.removeProcess(this);
    if (this.isTyped) this.kernel.programTap?.exited(this);
    this.#ended.notify();
  }

  /**
   * Handles an uncaught exception like the Go runtime: prints a panic to stderr and exits with code
   * 2. A host's PID 1 keeps running.
   *
   * @param note Follows a panic that the real program would have too, which isn't a bug in the lab.
   */
  crash(error: unknown, note = ''): void {
    if (isUpstreamPanic(error)) return this.#endWith(`panic: ${error.message}\n${note}`, 2);
    const whose = `This is a bug in the lab's ${this.name}, which has exited.`;
    this.#endWith(`panic: ${String(error)}\n\n${whose}\n`, 2);
  }

  /** Ends a process that has reached one of the lab's limits. */
  abort(message: string): void {
    this.#endWith(`${this.name}: ${message}\n`, 1);
  }

  get name(): string {
    return (this.argv[0] ?? '').replace(/^.*\//, '');
  }

  #endWith(what: string, code: number): void {
    if (this.isInit || this.state === 'exited') return;
    // A dying process can't block, so any text that doesn't fit immediately is lost.
    const writing = this.streams[2]?.write(what);
    writing?.next();
    writing?.return(undefined);
    this.end({ code });
  }

  /** Calls `view`. If that throws, records the panic and returns undefined. */
  readView(): unknown {
    try {
      return this.view?.();
    } catch (error) {
      this.kernel.keepPanic(this.title, error);
      return undefined;
    }
  }

  /** Defers a callback until this stopped process gets SIGCONT. */
  park(run: () => void): void {
    this.#parked.push(run);
  }

  #continue(): void {
    if (this.state !== 'stopped') return;
    this.state = 'running';
    const pending = [...this.#pending];
    this.#pending.clear();
    for (const signal of pending) if (signal !== 'SIGTSTP') this.signal(signal);
    for (const run of this.#parked.splice(0)) run();
  }
}

/** An error whose `cause` is 'upstream' is thrown where the real program panics. */
export function isUpstreamPanic(error: unknown): error is Error {
  return error instanceof Error && error.cause === 'upstream';
}

function* asTask(run: () => void): Task<void> {
  run();
}

function* noStream(): Task<'EBADF'> {
  return 'EBADF';
}
