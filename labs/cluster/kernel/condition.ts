import type { CancelWait, Wait } from './wait.ts';

/** A node in a condition's doubly linked list of waiters. */
interface Waiter {
  readonly wake: (value: void) => void;
  before: Waiter | undefined;
  after: Waiter | undefined;
  /** The notification count when this waiter was added. Undefined once it has been removed. */
  since: number | undefined;
}

/**
 * A condition variable. A wake-up doesn't say what changed, so waiters must check again:
 *
 *   while (queue.length === 0) yield condition.changed;
 */
export class Condition implements Wait<void> {
  /**
   * The waiters form a linked list, which makes it cheap to remove one that is cancelled or woken.
   */
  #first: Waiter | undefined;
  #last: Waiter | undefined;
  #notices = 0;

  get changed(): Wait<void> {
    return this;
  }

  arm(wake: (value: void) => void): CancelWait {
    const waiter: Waiter = { wake, before: this.#last, after: undefined, since: this.#notices };
    if (this.#last === undefined) this.#first = waiter;
    else this.#last.after = waiter;
    this.#last = waiter;
    return () => this.#leave(waiter);
  }

  /** Wakes the current waiters in FIFO order. Any that are added meanwhile keep waiting. */
  notify(): void {
    const before = this.#notices++;
    for (;;) {
      const waiter = this.#first;
      if (waiter === undefined || waiter.since! > before) return;
      this.#leave(waiter);
      waiter.wake(undefined);
    }
  }

  #leave(waiter: Waiter): void {
    if (waiter.since === undefined) return;
    waiter.since = undefined;
    const { before, after } = waiter;
    if (before === undefined) this.#first = after;
    else before.after = after;
    if (after === undefined) this.#last = before;
    else after.before = before;
  }
}
