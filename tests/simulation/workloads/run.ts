// Usage: `node tests/simulation/workloads/run.ts [--brief] SEED…`, or `--from 1 --to 200`.
import { parseArgs } from 'node:util';
import { formatFailure } from '../failure.ts';
import { simulate } from './simulation.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { from: { type: 'string' }, to: { type: 'string' }, brief: { type: 'boolean' } },
});
const seeds = [...positionals];
const last = Number(values.to ?? values.from ?? -1);
for (let seed = Number(values.from ?? 0); seed <= last; seed++) seeds.push(String(seed));
for (const seed of seeds) {
  const startMs = performance.now();
  const outcome = simulate(seed);
  const tookMs = Math.round(performance.now() - startMs);
  const { settledUs, violation, writes } = outcome;
  const how = violation === undefined ? 'no violation' : `${violation.rule}: ${violation.what}`;
  const when = `settled after ${(settledUs / 1e6).toFixed(1)} s`;
  console.log(`seed ${seed}: ${how} (${writes} writes, ${when}, ${tookMs} ms)`);
  if (violation && !values.brief) {
    console.log(formatFailure(outcome, 'tests/simulation/workloads/run.ts'));
  }
}
