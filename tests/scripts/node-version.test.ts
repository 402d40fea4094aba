import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkNodeVersion } from '../../scripts/install/node-version.mjs';

const semver: { satisfies(version: string, range: string): boolean } = createRequire(
  import.meta.url,
)('semver');

interface LockedPackage {
  readonly engines?: { readonly node?: string };
  readonly cpu?: readonly string[];
}

/**
 * These list only Node's LTS lines. The first three aren't needed to build the site, and the last
 * decodes text on Node 23.6 too.
 */
const ONLY_LTS = ['vitest', 'dependency-cruiser', 'watskeburt', '@exodus/bytes'];

const accepted = [20, 21, 22, 23, 24, 25, 26]
  .flatMap((major) => Array.from({ length: 25 }, (_, minor) => `${major}.${minor}.0`))
  .filter((version) => checkNodeVersion(version) === undefined);

/** Each major version's first, since a range in `engines` that has it also has the later ones. */
const oldest = [...Map.groupBy(accepted, (version) => version.split('.')[0]).values()].map(
  ([first]) => first!,
);

test('every accepted Node runs TypeScript without a flag', () => {
  expect(accepted).toEqual(expect.arrayContaining(['22.19.0', '23.6.0', '24.0.0']));
  expect(accepted.filter((version) => !semver.satisfies(version, '^22.18 || >=23.6'))).toEqual([]);
});

test('every accepted Node satisfies the engines in the lockfile', () => {
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
  const refusals = Object.entries<LockedPackage>(packages).flatMap(([path, { cpu, engines }]) => {
    // npm skips these optional binaries on a 64-bit system.
    if (engines?.node === undefined || cpu?.join() === 'ia32') return [];
    const listsOnlyLts = ONLY_LTS.some((name) => path === `node_modules/${name}`);
    const range = listsOnlyLts ? `${engines.node} || 23 || 25` : engines.node;
    const refused = oldest.find((version) => !semver.satisfies(version, range));
    return refused === undefined ? [] : [`${path} needs ${range}, not ${refused}`];
  });
  expect(refusals).toEqual([]);
});

test.each(['README.md', 'docs/cli.md', 'content/tools/6-hosting.mdx'])(
  '%s names the oldest accepted Node',
  (page) => {
    expect(readFileSync(page, 'utf8')).toContain(accepted[0]!.replace(/\.0$/, ''));
  },
);

test.each([
  ['darwin', '18.20.0'],
  ['darwin', '22.18.0'],
  ['win32', '23.5.0'],
])('setup on %s refuses Node %s before it installs anything', (platform, version) => {
  // Run a copy, so that a regression can't replace the project's node_modules.
  const folder = mkdtempSync(join(tmpdir(), 'quorate-setup-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const path of ['scripts/run.mjs', 'scripts/install']) {
    cpSync(path, join(folder, path), { recursive: true });
  }
  const script = `
    Object.defineProperty(process, 'platform', { value: '${platform}' });
    Object.defineProperty(process.versions, 'node', { value: '${version}' });
    import('./scripts/run.mjs');`;
  const { status, stderr } = spawnSync(process.execPath, ['-e', script], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(stderr).toContain(`Quorate: Node ${version} can't build the course`);
  expect(status).toBe(1);
});
