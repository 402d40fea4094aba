import type { Cause } from './cause.ts';
import { Condition } from './condition.ts';
import { ModuleRequest } from './modules.ts';
import type { Process } from './process.ts';
import type { Disarm, Task, Wait } from './wait.ts';

/**
 * One generator of a process, and what it waits for now. Only the kernel resumes it.
 *
 * Keeps:   a wake that comes after the thread was resumed or cancelled does nothing
 */
export class Thread {
  readonly process: Process;
  /** Why it does what it does, whoever wakes it; undefined where that depends on who does. */
  cause: Cause | undefined;
  readonly #task: Task<unknown>;
  readonly #onEnd: () => void;
  readonly #ended = new Condition();
  #disarm: Disarm | undefined;
  #isRunning = false;
  #isWaiting = false;
  isDone = false;

  constructor(process: Process, task: Task<unknown>, onEnd: () => void) {
    this.process = process;
    this.cause = process.cause;
    this.#task = task;
    this.#onEnd = onEnd;
  }

  /** Wakes when the thread has ended, in whatever way; at once where it has. */
  get done(): Wait<void> {
    return {
      arm: (wake, timers) => {
        if (!this.isDone) return this.#ended.changed.arm(wake, timers);
        wake(undefined);
        return () => undefined;
      },
    };
  }

  /**
   * Gives the generator what it waited for, and arms what it waits for next.
   *
   * Shape:   returns the request if it stopped for a module; the thread still counts as running
   * Errors:  throws what the generator throws, which has ended then
   */
  advance(value: unknown): ModuleRequest | undefined {
    if (this.isDone && !this.#isRunning) return undefined;
    this.#disarm = undefined;
    this.#isRunning = true;
    try {
      const step = this.#task.next(value);
      if (step.value instanceof ModuleRequest) return step.value;
      this.#isRunning = false;
      if (this.isDone) {
        this.#task.return(undefined);
      } else if (step.done) {
        this.#finish();
      } else {
        this.#isWaiting = true;
        this.#disarm = step.value.arm(this.#wake, this.process.kernel);
      }
      return undefined;
    } catch (error) {
      this.#isRunning = false;
      if (!this.isDone) this.#finish();
      throw error;
    }
  }

  /** One for all waits: a wait wakes once, and not after it was disarmed. */
  readonly #wake = (woken: unknown): void => {
    if (!this.#isWaiting || this.isDone) return;
    this.#isWaiting = false;
    this.process.kernel.resume(this, woken);
  };

  /** Ends the thread where it waits; its `finally` blocks run. Never throws. */
  cancel(): void {
    if (this.isDone) return;
    this.#disarm?.();
    this.#finish();
    // A thread that ends its own process is running now: `advance` unwinds it at its next yield.
    if (this.#isRunning) return;
    this.process.kernel.guard(this.process, () => this.#task.return(undefined));
  }

  #finish(): void {
    this.isDone = true;
    this.#onEnd();
    this.#ended.notify();
  }
}
