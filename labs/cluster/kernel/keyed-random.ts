import type { Random } from './random.ts';

/**
 * The most keys whose uses are counted. Beyond that, the counts are cleared and an epoch number is
 * incremented, so that earlier values don't repeat.
 */
export const KEYS_MAX = 20_000;

/** The random generator for one use of a key: its first use, its second, and so on. */
export interface RandomClaim {
  readonly random: Random;
  /** Undoes this use of the key, so that a rejected request doesn't change later values. */
  readonly release: () => void;
}

interface Counter {
  next: number;
  readonly released: number[];
}

/**
 * Randomness for values that readers copy into commands: names, UIDs, IP addresses and ports.
 *
 * A value depends only on the seed and on a key that names its object, so an unrelated change to
 * the simulator doesn't break saved labs. Changing a key does break them: the keys are part of the
 * record format.
 *
 * Labs first saved in record format 1 drew these values in sequence from each process's generator.
 * Callers pass that generator as `sequential`, and those labs keep using it.
 */
export class KeyedRandom {
  readonly isSequential: boolean;
  readonly #root: Random;
  readonly #counters = new Map<string, Counter>();
  #epoch = 0;

  constructor(root: Random, isSequential: boolean) {
    this.#root = root;
    this.isSequential = isSequential;
  }

  /** Returns the same numbers every time for the same key. */
  of(key: string, sequential: Random): Random {
    return this.isSequential ? sequential : this.#root.fork(`keyed/${key}`);
  }

  /** Returns different numbers for the first, second and each later use of a key. */
  claim(key: string, sequential: Random): RandomClaim {
    const counter = this.#counterOf(key);
    const number = counter.released.shift() ?? counter.next++;
    return {
      random: this.of(`${key}/${this.#epoch}/${number}`, sequential),
      release: () => {
        counter.released.push(number);
        counter.released.sort((a, b) => a - b);
      },
    };
  }

  #counterOf(key: string): Counter {
    const known = this.#counters.get(key);
    if (known) return known;
    if (this.#counters.size === KEYS_MAX) {
      this.#counters.clear();
      this.#epoch++;
    }
    const counter = { next: 0, released: [] };
    this.#counters.set(key, counter);
    return counter;
  }
}
