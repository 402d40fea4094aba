// Usage: `npx -c "node tests/simulation/workloads/run.ts SEED…"`, or `--from 1 --to 200`.
// Options: `--brief`.
import { readRunArguments } from '../run-arguments.ts';
import { formatFailure } from '../failure.ts';
import { simulate } from './simulation.ts';

const { seeds, isBrief } = readRunArguments([], []);
for (const seed of seeds) {
  const startMs = performance.now();
  const outcome = simulate(seed);
  const tookMs = Math.round(performance.now() - startMs);
  const { settledUs, traceHash, violation, writes } = outcome;
  const how = violation === undefined ? 'no violation' : `${violation.rule}: ${violation.what}`;
  const when = `settled after ${(settledUs / 1e6).toFixed(1)} s`;
  console.log(`seed ${seed}: ${how} (trace ${traceHash}, ${writes} writes, ${when}, ${tookMs} ms)`);
  if (violation && !isBrief) console.log(formatFailure(outcome, { folder: 'workloads' }));
}
