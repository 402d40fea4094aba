import { expect, test } from 'vitest';
import { byDepth } from '../../depth.ts';
import { formatFailure } from '../failure.ts';
import { simulate, type Outcome } from './simulation.ts';

/** The number of seeds, odd and even together. */
const SEEDS = byDepth({ ci: 14, deep: 100, all: 180 });
const SEEDS_PER_TEST = 4;
/**
 * Only one seed in ten makes a node Unknown, so the test expects that only after this many runs.
 */
const MANY = 50;

/** Declares the tests for every second seed, so that each half runs in its own Vitest worker. */
export function testSeeds(first: 1 | 2): void {
  const outcomes: Outcome[] = [];
  for (let from: number = first; from <= SEEDS; from += 2 * SEEDS_PER_TEST) {
    const seeds: string[] = [];
    for (let seed = from; seed < from + 2 * SEEDS_PER_TEST && seed <= SEEDS; seed += 2) {
      seeds.push(String(seed));
    }
    test(`with the seeds ${seeds.join(', ')}`, () => {
      for (const seed of seeds) {
        const outcome = simulate({ seed });
        const report = formatFailure(outcome, { folder: 'kubernetes' });
        expect(outcome.violation, report).toBeUndefined();
        outcomes.push(outcome);
      }
    });
  }

  test('the runs covered enough failovers, writes and errors', () => {
    const sum = (of: (outcome: Outcome) => number): number =>
      outcomes.reduce((all, outcome) => all + of(outcome), 0);
    const countOutcome = (how: string) =>
      sum(({ operations }) => operations.filter(({ outcome }) => outcome === how).length);
    expect(sum(({ tally }) => tally.reigns)).toBeGreaterThan(2 * outcomes.length);
    if (outcomes.length >= MANY) {
      expect(sum(({ tally }) => tally.unknownNodes)).toBeGreaterThan(0);
      expect(sum(({ tally }) => tally.returns)).toBeGreaterThan(0);
    }
    expect(countOutcome('done')).toBeGreaterThan(100 * outcomes.length);
    expect(countOutcome('refused')).toBeGreaterThan(outcomes.length);
    expect(countOutcome('unknown')).toBeGreaterThan(outcomes.length);
  });
}
