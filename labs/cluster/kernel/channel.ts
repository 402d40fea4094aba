import { keepCause, takeCause } from './cause.ts';
import { Condition } from './condition.ts';
import { countPass } from './cpu.ts';
import type { Task, Wait } from './wait.ts';

/**
 * A bounded FIFO queue between threads, which may belong to different processes. Queued items can
 * still be taken after `close`.
 */
export class Channel<T> {
  readonly capacity: number;
  readonly #items: T[] = [];
  readonly #changed = new Condition();
  #isClosed = false;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  get length(): number {
    return this.#items.length;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Wakes when an item can be taken, or when the channel is closed. */
  get readable(): Wait<void> {
    return {
      arm: (wake, timers) => {
        if (this.#items.length === 0 && !this.#isClosed) {
          return this.#changed.changed.arm(wake, timers);
        }
        wake(undefined);
        return () => undefined;
      },
    };
  }

  /** Adds an item without waiting. Returns false if the channel is full or closed. */
  offer(item: T): boolean {
    if (this.#isClosed || this.#items.length >= this.capacity) return false;
    this.#items.push(item);
    if (typeof item === 'object' && item !== null) keepCause(item);
    this.#changed.notify();
    return true;
  }

  /** Adds an item, waiting for room. Returns false if the channel is closed. */
  *put(item: T): Task<boolean> {
    countPass();
    while (!this.#isClosed && this.#items.length >= this.capacity) {
      yield this.#changed;
    }
    return this.offer(item);
  }

  /** Takes the oldest item without waiting. Returns undefined if the channel is empty. */
  poll(): T | undefined {
    const item = this.#items.shift();
    if (item !== undefined) this.#changed.notify();
    if (typeof item === 'object' && item !== null) takeCause(item);
    return item;
  }

  /** Waits for an item and takes it. Returns undefined once the channel is closed and empty. */
  *take(): Task<T | undefined> {
    countPass();
    while (this.#items.length === 0 && !this.#isClosed) yield this.#changed;
    return this.poll();
  }

  close(): void {
    this.#isClosed = true;
    this.#changed.notify();
  }
}
