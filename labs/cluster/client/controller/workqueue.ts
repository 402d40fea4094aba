import {
  Condition,
  countPass,
  keepCause,
  SECOND,
  takeCause,
  wait,
  type CancelWait,
  type Process,
  type Task,
} from '../../kernel/index.ts';

/** Source: client-go util/workqueue `DefaultTypedControllerRateLimiter` */
const RETRY_MIN_US = 5_000;
const RETRY_MAX_US = 1_000 * SECOND;
/** Queue capacity, well above the object count of a large lab. */
const KEYS_MAX = 100_000;

/** A queued key. It's an object because `keepCause` can't attach a cause to a plain string. */
interface Waiting {
  readonly key: string;
}

/**
 * A deduplicating queue of keys to reconcile.
 *
 * Between `get` and `done`, no other worker receives the same key. If it's added in the meantime,
 * it is queued again afterwards. Failed keys are retried with exponential back-off: 5 ms, 10 ms, 20
 * ms and so on. Upstream's overall limit of 10 retries per second isn't modelled.
 *
 * Source: client-go util/workqueue: queue.go, delaying_queue.go, rate_limiting_queue.go
 */
export class WorkQueue {
  readonly #process: Process;
  readonly #retryMinUs: number;
  readonly #retryMaxUs: number;
  readonly #queue: Waiting[] = [];
  readonly #dirty = new Map<string, Waiting>();
  readonly #processing = new Set<string>();
  readonly #failures = new Map<string, number>();
  readonly #delayed = new Map<string, { readonly atUs: number; readonly stop: CancelWait }>();
  readonly #changed = new Condition();

  constructor(process: Process, retryMaxUs = RETRY_MAX_US, retryMinUs = RETRY_MIN_US) {
    this.#process = process;
    this.#retryMinUs = retryMinUs;
    this.#retryMaxUs = retryMaxUs;
  }

  get length(): number {
    return this.#queue.length;
  }

  /** Returns false if the queue is full. */
  add(key: string): boolean {
    if (this.#dirty.has(key)) return true;
    if (this.#dirty.size >= KEYS_MAX) return false;
    const waiting = { key };
    keepCause(waiting);
    this.#dirty.set(key, waiting);
    if (!this.#processing.has(key)) this.#queue.push(waiting);
    this.#changed.notify();
    return true;
  }

  /** Adds a key after a delay. If it is already scheduled, the earlier time wins. */
  addAfter(key: string, delayUs: number): void {
    if (delayUs <= 0) {
      this.add(key);
      return;
    }
    const { kernel, nowUs } = this.#process;
    const atUs = nowUs + delayUs;
    const waiting = this.#delayed.get(key);
    if (waiting && waiting.atUs <= atUs) return;
    waiting?.stop();
    const stop = kernel.after(delayUs, () => {
      this.#delayed.delete(key);
      if (this.#process.state !== 'exited') this.add(key);
    });
    this.#delayed.set(key, { atUs, stop });
  }

  /** Adds every delayed key now. */
  flushDelayed(): void {
    for (const [key, { stop }] of this.#delayed) {
      stop();
      this.add(key);
    }
    this.#delayed.clear();
  }

  /** Requeues a failed key with exponential back-off. */
  addRateLimited(key: string): void {
    const failures = this.#failures.get(key) ?? 0;
    this.#failures.set(key, failures + 1);
    let delayUs = this.#retryMinUs;
    for (let count = 0; count < failures && delayUs < this.#retryMaxUs; count++) delayUs *= 2;
    delayUs = Math.min(delayUs, this.#retryMaxUs);
    this.addAfter(key, delayUs);
    const { kernel, nowUs } = this.#process;
    // An earlier retry that's still scheduled comes first.
    const untilUs = this.#delayed.get(key)?.atUs ?? nowUs;
    kernel.backOffs?.begin(this.#process, key, nowUs, untilUs);
  }

  /** The number of failures since the last `forget` for this key. */
  retries(key: string): number {
    return this.#failures.get(key) ?? 0;
  }

  forget(key: string): void {
    if (this.#failures.delete(key)) this.#process.kernel.backOffs?.cancel(this.#process, key);
  }

  *get(): Task<string> {
    countPass();
    for (;;) {
      const waiting = this.#queue.shift();
      if (waiting !== undefined) {
        const { key } = waiting;
        takeCause(waiting);
        this.#dirty.delete(key);
        this.#processing.add(key);
        return key;
      }
      yield* wait(this.#changed.changed);
    }
  }

  /** Marks a key as processed, and requeues it if it was added in the meantime. */
  done(key: string): void {
    this.#processing.delete(key);
    const waiting = this.#dirty.get(key);
    if (waiting === undefined) return;
    this.#queue.push(waiting);
    this.#changed.notify();
  }
}
