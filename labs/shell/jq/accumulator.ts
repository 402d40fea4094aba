import { charge, limitCount } from '../../cluster/kernel/index.ts';
import { chargeValue } from './cost.ts';
import { add } from './operators.ts';
import type { FilterOutcome } from './outcome.ts';
import { isObject, type Json } from './value.ts';

/**
 * A running sum. An array or object is copied only on the first addition and then modified in
 * place, so adding many items takes linear time.
 */
export class Accumulator {
  value: Json = null;
  #isOwned = false;

  /** Replaces the sum with the outcome's last value. Returns its error, if any. */
  replace({ error, values }: FilterOutcome): Json | undefined {
    this.value = values.at(-1) ?? null;
    this.#isOwned = false;
    return error;
  }

  /**
   * Adds an item to the sum and returns any error. The item must not refer to the sum, which may be
   * modified in place.
   */
  add(item: Json): Json | undefined {
    const sum = this.value;
    charge(0.25);
    if (item === null) return undefined;
    if (this.#isOwned && Array.isArray(sum) && Array.isArray(item)) {
      chargeValue(item);
      limitCount(sum.length + item.length, 'elements');
      for (const element of item) sum.push(element);
    } else if (this.#isOwned && isObject(sum) && isObject(item)) {
      chargeValue(item);
      // Unlike assignment, this treats `__proto__` as an ordinary key.
      Object.defineProperties(sum, Object.getOwnPropertyDescriptors({ ...item }));
    } else {
      const error = this.replace(add(sum, item));
      this.#isOwned = sum !== null;
      return error;
    }
    return undefined;
  }
}
