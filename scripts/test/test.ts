// `npm test`, `test:full`, `test:changed` and `test:deep`. Each ends with `N passed, N failed`.
// docs/testing.md describes the test sets and the flags.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { lastRunFileOf, writeDurations } from './runner/durations.ts';
import { formatFailures, formatSlowest } from './runner/file-results.ts';
import { root, UsageError } from './runner/project-files.ts';
import { runTests, type Outcome } from './runner/run-tests.ts';
import { splitFiles } from './runner/shards.ts';
import { listNodeTests, listQuickSpecs, quickSpecPattern } from './runner/test-sets.mjs';

const flag = { type: 'boolean' } as const;
const options = {
  all: flag,
  bail: flag,
  changed: flag,
  deep: flag,
  full: flag,
  list: flag,
  'no-build': flag,
  restart: flag,
  since: { type: 'string' },
} as const;

const { values: flags, positionals } = parseArgs({ options, strict: false });
const common = { shouldBail: flags.bail === true, shouldBuild: flags['no-build'] !== true };

// Saves every worker and child process from stripping the engine's types again.
process.env['NODE_COMPILE_CACHE'] ??= join(root, 'node_modules/.cache/node');

try {
  const outcome = await run();
  if (outcome) report(outcome);
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}

/** Returns nothing if the tests were only listed. */
async function run(): Promise<Outcome | undefined> {
  const own = flags.changed
    ? ['changed', 'list', 'since']
    : flags.deep
      ? ['deep', 'all', 'list', 'restart']
      : ['full'];
  const unknown = Object.keys(flags).find((name) => ![...own, 'bail', 'no-build'].includes(name));
  if (flags.deep && unknown !== undefined) {
    throw new UsageError(
      'Usage: npm run test:deep -- [--all] [--list] [--restart] [--bail] [--no-build]',
    );
  }
  if (flags.changed) {
    if (unknown !== undefined || flags.since === true || (flags.since && positionals.length > 0)) {
      const usage =
        'npm run test:changed -- [--since COMMIT | FILE...] [--list] [--bail] [--no-build]';
      throw new UsageError(`Usage: ${usage}`);
    }
    const { testChanged } = await import('./changed/index.ts');
    const since = flags.since || undefined;
    return testChanged({ ...common, files: positionals, since, isDryRun: flags.list === true });
  }
  const ignored = unknown === undefined ? positionals[0] : `--${unknown}`;
  if (ignored !== undefined) {
    console.warn(`Ignoring '${ignored}'. To run a single file, use \`npx vitest run FILE\`.`);
  }
  if (flags.deep) {
    const { printDeepTests, testDeep } = await import('./deep/index.ts');
    if (flags.list) return void (await printDeepTests());
    return testDeep({
      ...common,
      isExhaustive: flags.all === true,
      shouldRestart: flags.restart === true,
    });
  }
  const set = flags.full ? 'full' : 'quick';
  const outcome = await runTests({
    ...common,
    nodeTests: splitFiles(listNodeTests(set)),
    env: { QUORATE_WHOLE_SET: '1' },
    browsers: flags.full ? ['chromium', 'firefox', 'webkit'] : ['chromium'],
    playwrightArgs: flags.full
      ? ['--grep-invert', quickSpecPattern]
      : ['--grep', quickSpecPattern, ...listQuickSpecs()],
  });
  const wasCutShort = common.shouldBail && outcome.counts.some(({ failed }) => failed > 0);
  const durations = outcome.files.map(({ file, seconds }) => [file, seconds]);
  if (!wasCutShort) writeDurations(lastRunFileOf(set), Object.fromEntries(durations));
  return outcome;
}

function report({ counts, files, notices, phases }: Outcome): void {
  const passed = counts.reduce((sum, count) => sum + count.passed, 0);
  const failed = counts.reduce((sum, count) => sum + count.failed, 0);
  const times = [...phases, `total ${Math.round(performance.now() / 1_000)} s`].join(', ');
  console.log(
    ['', ...formatSlowest(files), times, ...formatFailures(files), ...notices].join('\n'),
  );
  console.log(`${passed} passed, ${failed} failed`);
  process.exitCode = failed === 0 ? 0 : 1;
}
