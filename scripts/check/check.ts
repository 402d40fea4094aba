// Everything that a machine can check without running the course: types, lint, format, the tidy
// rules, and the build's links, browser support and sizes. All of it runs even when some of it
// fails, so that one run names every failure.
//
// The site is packed and exported below a base path, because a link that works there works
// everywhere. Without a team folder, it uses an upgraded copy of tests/team/kept.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packed } from '../../command/site.mjs';
import * as checks from './checks.ts';
import { teamFolder } from '../../src/curriculum/team-folder.ts';
import { copyKept, upgradeLabs } from '../../tests/team/upgrade.ts';

const keptCopy = upgradeLabs(copyKept());
const site = mkdtempSync(join(tmpdir(), 'quorate-check-'));
const env = {
  QUORATE_BASE: '/learn/k8s/',
  QUORATE_DIST: site,
  QUORATE_PACK: packed,
  QUORATE_TEAM: checks.hasTeam ? teamFolder : keptCopy,
};

/** The slow rules read only the source, so CI needn't run them both here and in the full set. */
const skipped = process.argv.includes('--before-full-tests') ? ['--exclude=**/*.full.test.ts'] : [];
const rules = {
  name: 'project rules',
  args: ['node_modules/vitest/vitest.mjs', 'run', 'tests/tidy', ...skipped],
};

// Packing keeps two cores busy, and writes the declarations that the type checks need.
const built = await runInTurn([
  { name: 'pack', args: ['scripts/release/pack.mjs'] },
  { name: 'export', args: ['command/quorate.mjs', 'export', site, '--base', env.QUORATE_BASE] },
]);
const checked = await Promise.all([
  runInTurn([checks.types, checks.astroTypes, ...checks.siteChecks]),
  runInTurn([checks.lint, checks.prettierOn(['.']), rules]),
]);
for (const folder of [site, packed, keptCopy]) rmSync(folder, { recursive: true, force: true });

const results = [...built, ...checked.flat()];
checks.printFailures(results);
console.log();
for (const { name, exitCode, seconds } of results) {
  console.log(`${exitCode === 0 ? '✓' : '✗'} ${name.padEnd(16)} ${seconds.toFixed(1)} s`);
}
process.exitCode = results.every(({ exitCode }) => exitCode === 0) ? 0 : 1;

async function runInTurn(list: readonly checks.Check[]): Promise<checks.CheckResult[]> {
  const done: checks.CheckResult[] = [];
  for (const check of list) done.push(await checks.runCheck(check, { env }));
  return done;
}
