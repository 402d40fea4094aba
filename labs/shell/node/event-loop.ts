/* Runs one sandboxed program: delivers events to it one at a time, and handles its requests. */
import {
  Channel,
  COST,
  MILLISECOND,
  pace,
  EPOCH_SECONDS,
  sleep,
  type Environment,
  type Process,
  type Signal,
  type Task,
  type Thread,
} from '../../cluster/kernel/index.ts';
import { recordMemory } from '../memory.ts';
import { Fetcher, type FetchRequest } from './fetch.ts';
import { prelude } from './guest/index.ts';
import * as limits from './limits.ts';
import type { Modules } from './modules.ts';
import { formatLastCalls, formatUncaught } from './report.ts';
import { LimitReached, type MakeSandbox, type Sandbox } from './sandbox.ts';

/**
 * A request from the prelude (guest/index.ts) inside the sandbox. Treat it as untrusted, because
 * the learner's program can tamper with the prelude.
 */
type Request =
  | { op: 'write'; descriptor: number; text: string }
  | { op: 'timer'; id: number; delayMs: number }
  | ({ op: 'fetch'; id: number } & FetchRequest)
  | { op: 'cancel'; id: number }
  | { op: 'listen'; signal: Signal }
  | { op: 'exit'; status: number; error?: string };

class Exit extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

const INBOX_CAPACITY = 64;
/** A timer shorter than this doesn't count as a pause, so it counts towards `BUSY_TURNS_MAX`. */
const PAUSE_US = 5 * MILLISECOND;
/** The CPU cost of one `fetch` in work units. It slows down a program that floods the network. */
const REQUEST_WORK = 1_000;
const START_WORK = 5_000;
const SIGNALS: readonly Signal[] = ['SIGINT', 'SIGTERM', 'SIGHUP'];

export class EventLoop {
  readonly #process: Process;
  readonly #modules: Modules;
  readonly #env: Environment;
  readonly #fetcher: Fetcher;
  readonly #inbox = new Channel<{ type: string } & Record<string, unknown>>(INBOX_CAPACITY);
  readonly #timers = new Map<number, Thread>();
  readonly #requests = new Map<number, Thread>();
  #output: { descriptor: number; text: string }[] = [];
  #outputSize = 0;
  #work = START_WORK;

  constructor(process: Process, modules: Modules, env: Environment) {
    this.#process = process;
    this.#modules = modules;
    this.#env = env;
    this.#fetcher = new Fetcher(process, env);
  }

  /**
   * Runs the program and returns its exit status. No reference to the sandbox is kept after this
   * task finishes or is cancelled.
   */
  *run(makeSandbox: MakeSandbox, argv: readonly string[]): Task<number> {
    const { cwd, host, kernel, pid, random } = this.#process;
    const isSeed = (saved: string): boolean => /^\d{1,10}$/.test(saved);
    const seed = kernel.decisions.decide(`math-random/${host.name}`, `${random.uint32()}`, isSeed);
    const { entry } = this.#modules;
    this.#inbox.offer({
      type: 'start',
      argv,
      env: this.#env,
      cwd,
      pid,
      entry,
      seed: Number(seed),
    });
    try {
      return yield* this.#serve(this.#open(makeSandbox));
    } catch (error) {
      const exit = error instanceof LimitReached ? exitAtLimit(error) : error;
      if (!(exit instanceof Exit)) throw exit;
      this.#stop();
      yield* this.#finishTurn();
      yield* this.#process.warn(exit.message);
      return exit.status;
    } finally {
      this.#stop();
    }
  }

  #open(makeSandbox: MakeSandbox): Sandbox {
    return makeSandbox({
      prelude,
      nowMs: () => EPOCH_SECONDS * 1_000 + Math.floor(this.#process.wallUs / MILLISECOND),
      resolve: (specifier, parent) => this.#modules.resolve(specifier, parent),
      load: (name) => this.#modules.load(name),
      call: (request) => {
        this.#handle(JSON.parse(request) as Request);
        return '';
      },
    });
  }

  /**
   * The main loop, which only ends by throwing. That includes a normal exit, which the prelude
   * requests once the program has nothing left to wait for.
   */
  *#serve(sandbox: Sandbox): Task<never> {
    for (let spins = 0; ;) {
      const idleSinceUs = this.#process.nowUs;
      const event = (yield* this.#inbox.take())!;
      if (this.#process.nowUs - idleSinceUs >= PAUSE_US) spins = 0;
      if (event['isImmediate'] && ++spins > limits.BUSY_TURNS_MAX)
        throw new LimitReached('spinning');
      const text = JSON.stringify(event);
      try {
        sandbox.run(text, limits.TURN_WORK_MAX * limits.FUEL_PER_WORK);
      } finally {
        this.#work += sandbox.fuelUsed / limits.FUEL_PER_WORK + text.length * COST.copy;
      }
      recordMemory(this.#process, 'variables', sandbox.memoryBytes);
      yield* this.#finishTurn();
    }
  }

  #handle(request: Request): void {
    switch (request.op) {
      case 'write':
        this.#outputSize += String(request.text).length;
        if (this.#output.length >= limits.TURN_WRITES_MAX) throw new LimitReached('output');
        if (this.#outputSize > limits.TURN_OUTPUT_MAX) throw new LimitReached('output');
        this.#output.push({ descriptor: request.descriptor, text: String(request.text) });
        return;
      case 'timer':
        if (this.#timers.size >= limits.TIMERS_MAX) throw new LimitReached('timers');
        return this.#begin(this.#timers, request.id, this.#wait(request.id, request.delayMs));
      case 'fetch': {
        if (this.#requests.size >= limits.REQUESTS_MAX) throw new LimitReached('requests');
        this.#work += REQUEST_WORK;
        const report = (progress: object): Task<boolean> =>
          this.#inbox.put({ type: 'fetch', id: request.id, ...progress });
        return this.#begin(this.#requests, request.id, this.#fetcher.fetch(request, report));
      }
      case 'cancel':
        for (const threads of [this.#timers, this.#requests]) {
          threads.get(request.id)?.cancel();
          threads.delete(request.id);
        }
        return;
      case 'listen': {
        const { signal } = request;
        if (!SIGNALS.includes(signal)) return;
        return this.#process.onSignal(signal, () => {
          // A second signal always ends the program, so that a handler can't defeat Ctrl+C.
          this.#process.onSignal(signal, undefined);
          this.#inbox.offer({ type: 'signal', signal });
        });
      }
      case 'exit': {
        const { error, status } = request;
        throw new Exit(status & 255, error ? formatUncaught(String(error), this.#modules) : '');
      }
    }
  }

  #begin(threads: Map<number, Thread>, id: number, task: Task<unknown>): void {
    this.#work += COST.message;
    const tracked = function* (): Task<void> {
      yield* task;
      threads.delete(id);
    };
    threads.set(id, startThread(this.#process, tracked()));
  }

  *#wait(id: number, delayMs: number): Task<void> {
    const delayUs = Math.max(1, Math.trunc(delayMs) || 1) * MILLISECOND;
    yield* sleep(delayUs);
    yield* this.#inbox.put({ type: 'timer', id, isImmediate: delayUs < PAUSE_US });
  }

  *#finishTurn(): Task<void> {
    const output = this.#output;
    this.#output = [];
    this.#outputSize = 0;
    for (const { descriptor, text } of output) yield* this.#process.writeTo(descriptor, text);
    const work = this.#work;
    this.#work = 0;
    yield* pace(work);
  }

  #stop(): void {
    for (const thread of [...this.#timers.values(), ...this.#requests.values()]) thread.cancel();
    for (const signal of SIGNALS) this.#process.onSignal(signal, undefined);
    this.#fetcher.close();
    recordMemory(this.#process, 'variables', 0);
  }
}

/**
 * Starts a thread with no `cause`. Traces then attribute the program's actions to the event that
 * woke it, rather than to the `node` command that started it.
 */
export function startThread(process: Process, task: Task<unknown>): Thread {
  const thread = process.go(task);
  thread.cause = undefined;
  return thread;
}

function exitAtLimit({ frames, limit }: LimitReached): Exit {
  return new Exit(1, limits.describeLimit(limit) + formatLastCalls(frames));
}
