/* Runs a checkout's commands as they run in a fresh clone whose packages are installed. */
import { spawnSync } from 'node:child_process';
import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** What Astro, Vite, Node and the project's scripts keep from one run to the next. */
const CACHES = ['.astro', 'node_modules/.astro', 'node_modules/.cache', 'node_modules/.vite'];
/** This build isn't compressed, so it must not replace the dist/ that other figures load. */
const UNCOMPRESSED_SITE = '.cache/bench-site';
const OUTPUT_BYTES_MAX = 64 * 2 ** 20;

export function siteMebibytes(checkout: string): number {
  const entries = readdirSync(join(checkout, 'dist'), { recursive: true, withFileTypes: true });
  const sizes = entries
    .filter((entry) => entry.isFile())
    .map((file) => statSync(join(file.parentPath, file.name)).size);
  return sizes.reduce((sum, size) => sum + size, 0) / 2 ** 20;
}

export function startBuildSeconds(checkout: string): number {
  const build = ['scripts/build/astro.mjs', 'build', '--no-compress'];
  try {
    return timeWithoutCaches(checkout, [...build, '--outDir', UNCOMPRESSED_SITE]);
  } finally {
    rmSync(join(checkout, UNCOMPRESSED_SITE), { recursive: true, force: true });
  }
}

/** Includes the tests' own build, which leaves a complete dist/. */
export function quickTestSeconds(checkout: string): number {
  return timeWithoutCaches(checkout, ['scripts/test/test.ts']);
}

/** @throws If the script fails, because it may then have skipped some of its work. */
function timeWithoutCaches(checkout: string, script: readonly string[]): number {
  for (const cache of CACHES) rmSync(join(checkout, cache), { recursive: true, force: true });
  const startMs = performance.now();
  const { status, stdout } = spawnSync(process.execPath, ['scripts/run.mjs', ...script], {
    cwd: checkout,
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
    maxBuffer: OUTPUT_BYTES_MAX,
  });
  if (status !== 0) throw new Error(`${script.join(' ')} failed in ${checkout}:\n${stdout}`);
  return (performance.now() - startMs) / 1_000;
}
