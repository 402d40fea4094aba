// `npm run bench`: prints each figure as a line of JSON, and then a summary on stderr. The exit
// code is 1 if a figure failed or couldn't be measured, and 2 if the command can't run as given.
// docs/performance.md describes the options, and tests/bench/ has the workloads.
import { commandWorkloads } from '../../tests/bench/command-workloads.ts';
import { nodeWorkloads } from '../../tests/bench/node-workloads.ts';
import { check, updateBaseline } from '../../tests/bench/runner/check.ts';
import { parseOptions, select, UsageError } from '../../tests/bench/runner/options.ts';
import { formatSummary, type Verdict } from '../../tests/bench/runner/verdict.ts';
import { siteWorkloads } from '../../tests/bench/site-workloads.ts';

try {
  const verdicts = await run(process.argv.slice(2));
  console.error(formatSummary(verdicts, process.uptime()));
  if (verdicts.some(({ status }) => status === 'failed')) process.exitCode = 1;
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(`bench: ${error.message}`);
  process.exitCode = 2;
}

async function run(args: readonly string[]): Promise<Verdict[]> {
  const options = parseOptions(args);
  const all = [...nodeWorkloads, ...siteWorkloads, ...commandWorkloads];
  const selected = select(all, options);
  if (options.against === undefined) {
    return options.isUpdate ? updateBaseline(selected, all) : check(selected);
  }
  const { compare } = await import('../../tests/bench/runner/compare.ts');
  return compare(selected, options.against, options.runs);
}
