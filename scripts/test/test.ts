// `npm test`, `test:full`, `test:changed` and `test:deep`. Each ends with `N passed, N failed`.
// vitest.config.ts and playwright.config.ts say which tests each set has.
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { printFailures, runChecks } from '../check/checks.ts';
import { failure, formatResults, type Result } from './runner/results.ts';
import { root, runNode } from './runner/run-node.ts';
import { buildSite, PLAYWRIGHT, runSet, type TestSet } from './runner/run-set.ts';

const USAGE = `Usage: npm run test[:full|:changed|:deep] -- [OPTION...] [FILTER...]

  FILTER          run only the test files whose path contains this
  --bail          stop each test runner at its first failure
  --no-build      reuse the last build
  --since COMMIT  test:changed: compare with this instead of the upstream branch or main
  --all           test:deep: try every case, which takes hours`;

const CACHE = join(root, 'node_modules/.cache');
const BROWSERS = ['chromium', 'firefox', 'webkit'] as const;
/** Makes `sampled` leave out single tests too: see tests/sampling.ts. */
const AS_IN_CI = { QUORATE_WHOLE_SET: '1' };

function quit(message: string): never {
  console.error(message);
  process.exit(2);
}

function readArguments() {
  const [flag, text] = [{ type: 'boolean' }, { type: 'string' }] as const;
  const options = { set: text, since: text, all: flag, bail: flag, 'no-build': flag };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return quit(`${(error as Error).message}\n${USAGE}`);
  }
}

/** Runs a set with the options from the command line. */
function run(name: TestSet['name'], more: Partial<TestSet> = {}): Promise<Result[]> {
  const { playwrightArgs = [], vitestArgs = [] } = more;
  const isNarrowed = filters.length > 0 || flags.set === 'changed';
  return runSet({
    name,
    browsers: name === 'quick' ? ['quick'] : BROWSERS,
    env: AS_IN_CI,
    shouldBuild: !flags['no-build'],
    ...more,
    vitestArgs: [
      ...filters,
      ...vitestArgs,
      ...(flags.bail ? ['--bail=1'] : []),
      ...(isNarrowed ? ['--passWithNoTests'] : []),
    ],
    playwrightArgs: [
      ...filters,
      ...playwrightArgs,
      ...(flags.bail ? ['--max-failures=1'] : []),
      ...(isNarrowed ? ['--pass-with-no-tests'] : []),
    ],
  });
}

/** A fresh sample of what CI leaves out. */
async function testDeep(): Promise<Result[]> {
  // Some specs have a test for each built page, so they can't even be listed before the build.
  const built = flags['no-build'] ? [] : await buildSite();
  if (built.length > 0) return built;
  const list = [...PLAYWRIGHT, '--list', '--reporter=list'];
  const inCi = await runNode(list, { env: { ...AS_IN_CI, DEEP: '' }, isCaptured: true });
  if (inCi.exitCode !== 0) return [failure(`listing CI's browser tests: ${inCi.output}`)];
  const file = join(CACHE, 'browser-tests-in-ci.txt');
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(file, inCi.output.match(/^ +\[.*/gm)!.join('\n'));

  const seed = process.env['FUZZ_SEED'] ?? String(Date.now());
  console.log(`FUZZ_SEED=${seed}`);
  const env = { DEEP: '1', FUZZ_SEED: seed, ...(flags.all && { DEEP_ALL: '1' }) };
  const playwrightArgs = [`--test-list-invert=${file}`];
  const results = await run('deep', { env, playwrightArgs, shouldBuild: false });
  console.log(`\nTo repeat this sample, set FUZZ_SEED=${seed}.`);
  return results;
}

/** The quick set, the checks, and the tests of the full set that import a changed file. */
async function testChanged(): Promise<Result[]> {
  const refs = flags.since === undefined ? ['@{upstream}', 'main', 'HEAD'] : [flags.since];
  const base = refs.flatMap((ref) => git('merge-base', '--end-of-options', 'HEAD', ref))[0];
  if (base === undefined) quit(`Git can't compare this checkout with '${refs.at(-1)}'.`);
  const changed = [
    ...git('diff', '--name-only', base, '--'),
    ...git('ls-files', '--others', '--exclude-standard'),
  ];
  if (changed.length === 0) {
    console.log('Nothing has changed. To test your last commit, add `-- --since HEAD~1`.');
    return [];
  }

  const quick = await run('quick');
  const checks = await runChecks({ hasSlowRules: true });
  printFailures(checks);
  const checked = checks.map(({ exitCode, name }) =>
    exitCode === 0 ? { passed: 1, failures: [] } : failure(`the check '${name}'. See above.`),
  );
  if (flags.bail && [...quick, ...checked].some(hasFailed)) return [...quick, ...checked];
  const labs = filters.length > 0 ? [] : findOnlyLabs(changed);
  const full = await run('full', {
    shouldBuild: false,
    playwrightArgs: [`--only-changed=${base}`],
    vitestArgs: [`--changed=${base}`],
    // `--changed` would run the whole set, as for any other file in labs/.
    ...(labs.length > 0 && {
      env: { ...AS_IN_CI, QUORATE_LAB: labs.join(), QUORATE_SUBJECTS: labs.join() },
      vitestArgs: [
        'tests/lessons/',
        'records/samples',
        ...labs.map((lab) => `labs/lessons/${lab}/`),
      ],
    }),
  });
  return [...quick, ...checked, ...full];
}

/** The changed chapters' labs, or none if any other code has changed too. */
function findOnlyLabs(changed: readonly string[]): string[] {
  const labs = changed
    .filter((file) => !/\.mdx?$|^labs\/scene-hashes\./.test(file))
    .map((file) => /^labs\/lessons\/(?!kit\/|landing\/|playground\/)([^/]+)\//.exec(file)?.[1]);
  return labs.every((lab) => lab !== undefined) ? [...new Set(labs)] : [];
}

/** Returns the lines that git prints, or none if it fails. */
function git(...args: string[]): string[] {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.split('\n').filter(Boolean) : [];
}

function hasFailed({ failures }: Result): boolean {
  return failures.length > 0;
}

const { positionals: filters, values: flags } = readArguments();
const commands: Record<string, () => Promise<Result[]>> = {
  quick: () => run('quick'),
  full: () => run('full'),
  deep: testDeep,
  changed: testChanged,
};
const command = commands[flags.set ?? 'quick'] ?? quit(USAGE);
if ((flags.all && flags.set !== 'deep') || (flags.since && flags.set !== 'changed')) quit(USAGE);

// Saves every worker and child process from stripping the engine's types again.
process.env['NODE_COMPILE_CACHE'] ??= join(CACHE, 'node');
const results = await command();
const isEmpty = filters.length > 0 && results.every(({ passed }) => passed === 0);
if (isEmpty && !results.some(hasFailed))
  results.push(failure(`no test matches ${filters.join()}.`));
console.log(`\nTook ${Math.round(process.uptime())} s.\n${formatResults(results)}`);
process.exitCode = results.some(hasFailed) ? 1 : 0;
