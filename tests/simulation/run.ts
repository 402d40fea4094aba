// Usage: `npx -c "node tests/simulation/run.ts SEED…"`, or `--from 1 --to 200`.
// Options: `--bug vote-twice`, `--plan figure-8`, `--brief`.
import { readRunArguments } from './run-arguments.ts';
import { formatFailure } from './failure.ts';
import { plans, plantedBugs } from './planted-bugs.ts';
import { simulate } from './simulation.ts';

const known = plantedBugs.map(({ bug }) => bug);
const { seeds, plan, bugs, isBrief } = readRunArguments(Object.keys(plans), known);
for (const seed of seeds) {
  const startMs = performance.now();
  const outcome = simulate({ seed, bugs, ...plans[plan ?? ''] });
  const tookMs = Math.round(performance.now() - startMs);
  const { violation, operations, endedAtUs } = outcome;
  const answered = operations.filter(({ endUs }) => endUs !== undefined).length;
  const seen = `${answered}/${operations.length} answered, ${endedAtUs / 1e6} s, ${tookMs} ms`;
  console.log(`seed ${seed}: ${violation?.rule ?? 'no violation'} (${seen})`);
  if (violation && !isBrief) console.log(formatFailure(outcome, { plan, bugs }));
}
