import { expect, test } from 'vitest';
import { byDepth } from '../../depth.ts';
import { formatFailure, formatRerunCommand } from '../failure.ts';
import { runAsPrinted } from '../run-as-printed.ts';
import { simulate } from './simulation.ts';

const SEEDS = byDepth({ ci: 3, deep: 40, all: 500 });
const SEEDS_PER_TEST = 5;
/** How many writes an idle cluster makes in the length of a run. */
const QUIET_WRITES = 400;

for (let from = 1; from <= SEEDS; from += SEEDS_PER_TEST) {
  const last = Math.min(from + SEEDS_PER_TEST - 1, SEEDS);
  test(`workloads reach their desired state, seeds ${from} to ${last}`, () => {
    for (let seed = from; seed <= last; seed++) {
      const outcome = simulate(String(seed));
      const report = formatFailure(outcome, { folder: 'workloads' });
      expect(outcome.violation, report).toBeUndefined();
      expect(outcome.writes).toBeGreaterThan(QUIET_WRITES);
      if (seed > 1) continue;
      const output = runAsPrinted(formatRerunCommand('1', { folder: 'workloads' }));
      expect(output).toContain(`seed 1: no violation (trace ${outcome.traceHash}, `);
    }
  });
}
