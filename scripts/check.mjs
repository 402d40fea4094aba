// Everything that a machine can check without running the course: types, lint, format, floors and
// tidy rules, and the build's links, browser support and sizes. All of it runs even when some of it
// fails, so that one run names every failure.
//
// The site is packed and exported below a base path, because a link that works there works
// everywhere. Without a team folder, it uses tests/team/kept, written for earlier releases.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { packed } from '../command/site.mjs';
import { teamFolder } from './team/team.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Fewer garbage collections in tools that parse the whole project. */
const LARGE_HEAP = ['--min-semi-space-size=64', '--max-semi-space-size=128'];
/** Node 22 needs a flag for TypeScript before 22.18. */
const TYPESCRIPT = process.features.typescript ? [] : ['--experimental-strip-types'];

const SIZE_ADVICE = 'The limits are in scripts/sizes.ts. See docs/performance.md.';
const BROWSER_ADVICE =
  'Use an older feature, or guard this one. scripts/browsers/check-scripts.ts and check-styles.ts' +
  ' say what counts as a guard.';

const types = { name: 'types', args: ['scripts/astro.mjs', 'check'] };
const onSource = [
  { name: 'lint', args: ['node_modules/oxlint/bin/oxlint', '--deny-warnings'] },
  {
    name: 'format',
    args: ['node_modules/prettier/bin/prettier.cjs', '--check', '--cache', '--log-level=warn', '.'],
    advice: 'Run `npm run format` to fix this.',
  },
];
const hasTeam = ['pages', 'labs', 'incidents'].some((part) => existsSync(`${teamFolder}/${part}`));
/** The slow rules read only the source, so CI needn't run them both here and in the full set. */
const skipped = process.argv.includes('--before-full-tests') ? ['--exclude=**/*.full.test.ts'] : [];
const onBuild = [
  {
    name: 'project rules',
    args: ['node_modules/vitest/vitest.mjs', 'run', 'tests/tidy', ...skipped],
  },
  { name: 'links', args: ['scripts/links.mjs'] },
  { name: 'browsers', args: ['scripts/browsers/check.ts'], advice: BROWSER_ADVICE },
  // A team's labs are bundled into the workers, and may be any size.
  ...(hasTeam ? [] : [{ name: 'sizes', args: ['scripts/sizes.ts'], advice: SIZE_ADVICE }]),
];

const site = mkdtempSync(join(tmpdir(), 'quorate-check-'));
const ownEnv = {
  ...process.env,
  QUORATE_BASE: '/learn/k8s/',
  QUORATE_DIST: site,
  QUORATE_PACK: packed,
  QUORATE_TEAM: hasTeam ? teamFolder : 'tests/team/kept',
};

const build = await run({ name: 'pack', args: ['scripts/pack.mjs'] });
const exporting = ['command/quorate.mjs', 'export', site, '--base', ownEnv.QUORATE_BASE];
const exported = await run({ name: 'export', args: exporting });
// Packing keeps two cores busy. The type check takes as long as all the other checks together.
const results = [
  build,
  exported,
  ...(await Promise.all([runAll([types]), runAll([...onSource, ...onBuild])])).flat(),
];
for (const folder of [site, packed]) rmSync(folder, { recursive: true, force: true });

const failed = results.filter((result) => result.exitCode !== 0);
for (const { name, output, advice } of failed) {
  console.log(`\n── ${name} ${'─'.repeat(Math.max(0, 60 - name.length))}\n${output.trim()}`);
  if (advice !== undefined) console.log(advice);
}
console.log();
for (const { name, exitCode, seconds } of results) {
  console.log(`${exitCode === 0 ? '✓' : '✗'} ${name.padEnd(16)} ${seconds.toFixed(1)} s`);
}
process.exitCode = failed.length === 0 ? 0 : 1;

async function runAll(checks) {
  const results = [];
  for (const check of checks) results.push(await run(check));
  return results;
}

/** Shape: a check → the same with its exit code, output and how long it took. Never rejects. */
function run(check) {
  const started = performance.now();
  const env = process.stdout.isTTY ? { ...ownEnv, FORCE_COLOR: '1' } : ownEnv;
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [...LARGE_HEAP, ...TYPESCRIPT, ...check.args], {
      cwd: root,
      env,
      stdio: 'pipe',
    });
    let output = '';
    const take = (chunk) => (output += chunk);
    child.stdout.on('data', take);
    child.stderr.on('data', take);
    child.on('error', (error) => finish(1, error.message));
    child.on('close', (exitCode) => finish(exitCode ?? 1, output));
    function finish(exitCode, text) {
      const seconds = (performance.now() - started) / 1000;
      const plain = process.stdout.isTTY ? text : stripVTControlCharacters(text);
      resolve({ ...check, exitCode, output: plain, seconds });
    }
  });
}
