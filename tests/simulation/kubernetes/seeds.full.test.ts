import { expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import { formatFailure } from '../failure.ts';
import { plans } from './planted-bugs.ts';
import { simulate, type Outcome } from './simulation.ts';

/**
 * Only one seed in ten makes a node Unknown, so the test expects that only after this many runs.
 */
const MANY = 50;

const outcomes: Outcome[] = [];

test.each(sampled(180, { ci: 1, deep: MANY }))(
  'an HA cluster holds its invariants under faults, with the seed %i',
  (seed) => {
    const outcome = simulate({ seed: String(seed) });
    expect(outcome.violation, formatFailure(outcome, { folder: 'kubernetes' })).toBeUndefined();
    outcomes.push(outcome);
  },
);

// These are averages, so they need more than CI's one seed.
test.each(sampled(['failovers, writes and errors']))('the runs covered enough %s', () => {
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

test.each(sampled(6, { deep: 1 }))(
  'the cluster recovers by itself after up to 25 minutes without etcd, with the seed %i',
  (seed) => {
    const outcome = simulate({ seed: String(seed), ...plans['long-outage'] });
    const report = formatFailure(outcome, { folder: 'kubernetes', plan: 'long-outage' });
    expect(outcome.violation, report).toBeUndefined();
  },
);
