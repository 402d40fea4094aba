import { Condition, type Wait } from '../kernel/index.ts';

/** A one-shot value, like a promise that tasks can wait on. Only the first `resolve` counts. */
export class Deferred<T> {
  readonly #given = new Condition();
  #value: { readonly value: T } | undefined;

  readonly given: Wait<T> = {
    arm: (wake, timers) => {
      if (this.#value === undefined) {
        return this.#given.changed.arm(() => wake(this.#value!.value), timers);
      }
      wake(this.#value.value);
      return () => undefined;
    },
  };

  resolve(value: T): void {
    if (this.#value !== undefined) return;
    this.#value = { value };
    this.#given.notify();
  }
}
