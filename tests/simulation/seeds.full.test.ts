import { expect, test } from 'vitest';
import { sampled } from '../sampling.ts';
import { formatFailure } from './failure.ts';
import { simulate } from './simulation.ts';

// Odd seeds have five members, even ones three: see simulation.ts.
const seeds = sampled(4_000, { ci: 10, deep: 250 });
const SEEDS_PER_TEST = 10;
const batches = Map.groupBy(seeds, (_, at) => Math.floor(at / SEEDS_PER_TEST)).values();

for (const batch of batches) {
  test(`etcd holds its invariants under faults, for seeds ${batch[0]} … ${batch.at(-1)}`, () => {
    for (const seed of batch) {
      const outcome = simulate({ seed: String(seed) });
      expect(outcome.violation, formatFailure(outcome)).toBeUndefined();
    }
  });
}
