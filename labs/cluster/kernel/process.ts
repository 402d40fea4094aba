import { PIPE_CAPACITY } from './pipe.ts';
import { MIB } from './limits.ts';
import { COST, CpuAccount, pace, type CpuPool } from './cpu.ts';
import { causeNow, type Cause } from './cause.ts';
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

/** What a process lets go of when it ends: sockets, listeners. */
export interface Resource {
  /** Called once, when the process ends; `isPowerLoss` where the whole host went dark. */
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
  /** Descriptors 0, 1, 2 and any more. The process holds each until it ends. */
  readonly streams: readonly Stream[];
  readonly isolation: Isolation | undefined;
  /** True where a shell starts it that somebody types at. */
  readonly isTyped: boolean;
}

/** What a container's process has to itself. All else it shares with its machine. */
export interface Isolation {
  /** The network that it sees: its pod's, or its machine's. */
  readonly netns: NetworkNamespace;
  /** Folders and files of the machine that it finds at other paths. */
  readonly mounts: readonly Mount[];
}

export interface Mount {
  /** Where the process finds it. */
  readonly at: string;
  /** Where it stands on the machine's disk. */
  readonly from: string;
  /** Set for NFS: `from` is then a path on this host. */
  readonly server?: Host;
  readonly isReadOnly?: boolean;
}

/**
 * A running program: its pid, its threads, its descriptors and what a signal does to it.
 *
 * Keeps:   once it has exited, none of its threads runs again and all it held is released
 */
export class Process {
  readonly pid: number;
  /** 1 once the parent has gone. */
  parentPid: number;
  /** Why the last write that failed did. */
  writeError: StreamError | undefined;
  readonly host: Host;
  readonly argv: readonly string[];
  readonly env: Environment;
  readonly startedAtUs: number;
  /** Its own random stream: forked from the lab's seed by host, boot, pid and name. */
  readonly random: Random;
  group: number;
  cwd: string;
  /** Set for the processes of a container. */
  readonly isolation: Isolation | undefined;
  /** True for what acts for whoever types at a terminal: its shell, and all that this starts. */
  isTyped: boolean;
  /** The input that has started it: the cause of all that it does. */
  readonly cause: Cause | undefined;
  /** Pays for the work of a command and its children. Cluster components have none. */
  account: CpuAccount | undefined;
  /** What `ps` shows beside the command. */
  state: 'running' | 'stopped' | 'exited' = 'running';
  exit: Exit | undefined;
  /** True for process 1 of a machine: a signal reaches it only where it has a handler. */
  isInit = false;
  /**
   * True for the first process of a container: of signals that it does not handle only SIGKILL and
   * SIGSTOP reach it. Source: pid_namespaces(7)
   */
  isContainerInit = false;
  /**
   * What an onlooker may see of the program: a plain value, made when asked. For pictures and
   * checks.
   */
  view: (() => unknown) | undefined;
  readonly streams: Stream[];
  readonly #threads = new Set<Thread>();
  readonly #resources = new Set<Resource>();
  readonly #handlers = new Map<Signal, (() => void) | 'ignore'>();
  /** What waits for SIGCONT. */
  readonly #parked: (() => void)[] = [];
  readonly #pending = new Set<Signal>();
  readonly #ended = new Condition();
  readonly #halted = new Condition();

  constructor(options: ProcessOptions) {
    this.pid = options.pid;
    this.parentPid = options.parentPid;
    this.group = options.group;
    this.host = options.host;
    this.argv = options.argv;
    this.env = options.env;
    this.cwd = options.cwd;
    this.isolation = options.isolation;
    this.streams = options.streams.map((stream) => stream.retain());
    this.startedAtUs = this.kernel.nowUs;
    this.isTyped = options.isTyped;
    this.cause = options.isTyped ? causeNow() : undefined;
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

  /** Where its sockets are. */
  get netns(): NetworkNamespace {
    return this.isolation?.netns ?? this.host.netns;
  }

  /** Shape: `cp-1/kube-apiserver[512]` */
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

  /** Wakes with how the process ended; at once where it has. */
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

  /** Wakes when a signal stops the process; at once where it is stopped. */
  get stopped(): Wait<void> {
    return {
      arm: (wake, timers) => {
        if (this.state !== 'stopped') return this.#halted.changed.arm(wake, timers);
        wake(undefined);
        return () => undefined;
      },
    };
  }

  /** Starts another thread of this process. It ends with the process, or by its `cancel`. */
  go(task: Task<unknown>): Thread {
    const thread = new Thread(this, task, () => this.#threads.delete(thread));
    this.#threads.add(thread);
    this.kernel.resume(thread, undefined);
    return thread;
  }

  /** Puts this process and its future children under the CPU and size limits for commands. */
  meter(): void {
    this.account ??= new CpuAccount(this.cpuPool);
  }

  /** Ties something to the life of the process. */
  hold(resource: Resource): void {
    this.#resources.add(resource);
  }

  letGo(resource: Resource): void {
    this.#resources.delete(resource);
  }

  /** Reads from descriptor 0. Errors: '' at the end of the file. */
  *read(): Task<string> {
    const stream = this.streams[0];
    return stream === undefined ? '' : yield* stream.read();
  }

  /** Writes to descriptor 1. A reader that has gone ends the process with SIGPIPE. */
  *print(text: string): Task<void> {
    yield* this.writeTo(1, text);
  }

  /** Writes to descriptor 2. */
  *warn(text: string): Task<void> {
    yield* this.writeTo(2, text);
  }

  /** Writes to any descriptor. Shape: true where all was written. */
  *writeTo(descriptor: number, text: string): Task<boolean> {
    if (text === '') return true;
    if (this.account !== undefined) {
      if (text.length > MIB) return yield* this.#writeInChunks(descriptor, text);
      yield* pace(COST.write + text.length * COST.copy);
    }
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

  /**
   * Says what a signal does: calls `handler`, is ignored, or (undefined) has its default effect.
   */
  onSignal(signal: Signal, handler: (() => void) | 'ignore' | undefined): void {
    if (handler === undefined) this.#handlers.delete(signal);
    else this.#handlers.set(signal, handler);
  }

  /**
   * Sends a signal: SIGKILL and SIGSTOP always work; the rest run the handler where there is one.
   * A stopped process hears of those after SIGCONT.
   */
  signal(signal: Signal): void {
    if (this.state === 'exited') return;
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

  /** Ends the process now: threads, descriptors, sockets. */
  end(exit: Exit, isPowerLoss = false): void {
    if (this.state === 'exited') return;
    this.state = 'exited';
    this.exit = exit;
    this.cause?.count(-1, this.nowUs);
    for (const thread of this.#threads) thread.cancel();
    this.#threads.clear();
    for (const resource of this.#resources) {
      this.kernel.guard(this, () => resource.release(isPowerLoss));
    }
    this.#resources.clear();
    for (const stream of this.streams) this.kernel.guard(this, () => stream.release());
    this.host.removeProcess(this);
    this.#ended.notify();
  }

  /**
   * Ends the process after an exception that it did not expect, as Go's runtime does: with a word
   * on standard error and exit code 2. Process 1 goes on. An error with the cause `upstream` is one
   * that the real program has too.
   */
  crash(error: unknown): void {
    if (error instanceof Error && error.cause === 'upstream') {
      return this.#endWith(`panic: ${error.message}\n`, 2);
    }
    const whose = `This is a bug in the lab's ${this.#name}, which has exited.`;
    this.#endWith(`panic: ${String(error)}\n\n${whose}\n`, 2);
  }

  /** Ends a process that has reached one of the lab's limits. */
  abort(message: string): void {
    this.#endWith(`${this.#name}: ${message}\n`, 1);
  }

  get #name(): string {
    return (this.argv[0] ?? '').replace(/^.*\//, '');
  }

  #endWith(what: string, code: number): void {
    if (this.isInit || this.state === 'exited') return;
    // Nobody waits for a process that is dead: what finds no room at once is lost.
    const writing = this.streams[2]?.write(what);
    writing?.next();
    writing?.return(undefined);
    this.end({ code });
  }

  /** What an onlooker may see of the program now. Errors: undefined where looking fails */
  look(): unknown {
    try {
      return this.view?.();
    } catch (error) {
      this.kernel.keepPanic(this.title, error);
      return undefined;
    }
  }

  /** For the kernel: keeps what may run now until SIGCONT, as a stopped process needs. */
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

function* noStream(): Task<'EBADF'> {
  return 'EBADF';
}
