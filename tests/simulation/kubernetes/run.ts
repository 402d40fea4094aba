// Usage: `npx -c "node tests/simulation/kubernetes/run.ts SEED…"`, or `--from 1 --to 200`.
// Options: `--bug no-renew-deadline`, `--plan lone-leader`, `--brief`.
import { readRunArguments } from '../run-arguments.ts';
import { formatFailure } from '../failure.ts';
import { plans, plantedBugs } from './planted-bugs.ts';
import { simulate, type Outcome } from './simulation.ts';

const known = plantedBugs.map(({ bug }) => bug);
const { seeds, plan, bugs, isBrief } = readRunArguments(Object.keys(plans), known);
for (const seed of seeds) {
  const startMs = performance.now();
  const outcome = simulate({ seed, bugs, ...plans[plan ?? ''] });
  const tookMs = Math.round(performance.now() - startMs);
  const how = outcome.violation?.rule ?? 'no violation';
  console.log(`seed ${seed}: ${how} (${describe(outcome)}, ${tookMs} ms)`);
  if (outcome.violation && !isBrief) {
    console.log(formatFailure(outcome, { folder: 'kubernetes', plan, bugs }));
  }
}

function describe({ operations, recovery, healedAtUs }: Outcome): string {
  const done = operations.filter(({ outcome }) => outcome === 'done').length;
  const seconds = (atUs: number | undefined): string =>
    atUs === undefined ? '?' : `${((atUs - healedAtUs) / 1e6).toFixed(1)} s`;
  const { servesAtUs, wholeAtUs } = recovery;
  const when = `serves after ${seconds(servesAtUs)}, recovered after ${seconds(wholeAtUs)}`;
  return `${done}/${operations.length} done, ${when}`;
}
