import { expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';
import { formatFailure, formatRerunCommand } from '../failure.ts';
import { runAsPrinted } from '../run-as-printed.ts';
import { simulate } from './simulation.ts';

/** How many writes an idle cluster makes in the length of a run. */
const QUIET_WRITES = 400;

const seeds = sampled(500, { ci: 1, deep: 28 });

test.each(seeds)('workloads reach their desired state, with the seed %i', (seed) => {
  const outcome = simulate(String(seed));
  expect(outcome.violation, formatFailure(outcome, { folder: 'workloads' })).toBeUndefined();
  expect(outcome.writes).toBeGreaterThan(QUIET_WRITES);
  if (seed > 1) return;
  const output = runAsPrinted(formatRerunCommand('1', { folder: 'workloads' }));
  expect(output).toContain(`seed 1: no violation (trace ${outcome.traceHash}, `);
});
