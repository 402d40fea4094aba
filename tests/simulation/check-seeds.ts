import { expect, test } from 'vitest';
import { byDepth } from '../depth.ts';
import { formatFailure } from './failure.ts';
import { simulate } from './simulation.ts';

/** The number of seeds for both cluster sizes together. */
const SEEDS = byDepth({ ci: 300, deep: 600, all: 4_000 });
const SEEDS_PER_TEST = 20;

/** Declares the tests for one cluster size, so that each size can run in its own Vitest worker. */
export function testSeeds(members: 3 | 5): void {
  // Odd seeds have five members, even ones three: see simulation.ts.
  const first = members === 3 ? 2 : 1;
  for (let from = first; from <= SEEDS; from += 2 * SEEDS_PER_TEST) {
    const seeds: string[] = [];
    for (let seed = from; seed < from + 2 * SEEDS_PER_TEST && seed <= SEEDS; seed += 2) {
      seeds.push(String(seed));
    }
    test(`with ${members} members, for seeds ${seeds[0]}, ${seeds[1]} … ${seeds.at(-1)}`, () => {
      for (const seed of seeds) {
        const outcome = simulate({ seed });
        expect(outcome.violation, formatFailure(outcome)).toBeUndefined();
      }
    });
  }
}
