// Everything that a machine can check without running the course. All of it runs even when some of
// it fails, so that one run names every failure.
//
// The site is packed and exported below a base path, because a link that works there works
// everywhere. Without a team folder, it uses an upgraded copy of tests/team/kept.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packed } from '../../command/site.mjs';
import { teamFolder } from '../../src/curriculum/team-folder.ts';
import { copyKept, upgradeLabs } from '../../tests/team/upgrade.ts';
import { hasTeam, printFailures, runChecks } from './checks.ts';

const keptCopy = upgradeLabs(copyKept());
const site = mkdtempSync(join(tmpdir(), 'quorate-check-'));
const env = {
  QUORATE_BASE: '/learn/k8s/',
  QUORATE_DIST: site,
  QUORATE_PACK: packed,
  QUORATE_TEAM: hasTeam ? teamFolder : keptCopy,
};
const build = [
  { name: 'pack', args: ['scripts/release/pack.mjs'] },
  { name: 'export', args: ['command/quorate.mjs', 'export', site, '--base', env.QUORATE_BASE] },
];
// The slow rules read only the source, so CI needn't run them both here and in the full set.
const hasSlowRules = !process.argv.includes('--before-full-tests');

const results = await runChecks({ build, env, hasSlowRules });
for (const folder of [site, packed, keptCopy]) rmSync(folder, { recursive: true, force: true });

printFailures(results);
console.log();
for (const { name, exitCode, seconds } of results) {
  console.log(`${exitCode === 0 ? '✓' : '✗'} ${name.padEnd(16)} ${seconds.toFixed(1)} s`);
}
process.exitCode = results.every(({ exitCode }) => exitCode === 0) ? 0 : 1;
