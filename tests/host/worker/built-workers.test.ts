import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { allImportsOf, dist, listFiles } from '../../../scripts/build/built-site.mjs';

/*
 * Safari re-evaluates a worker's entry file when another file imports it, which starts a second lab
 * in the same worker. So no built script may import an entry file, statically or dynamically.
 */
const scripts = listFiles(dist).filter((path) => path.endsWith('.js'));

const imported = new Set(
  scripts.flatMap((path) =>
    allImportsOf(readFileSync(dist + path, 'utf8')).map((name) =>
      posix.join(posix.dirname(path), name),
    ),
  ),
);

const workers = [
  'etcd',
  'kubernetes',
  'kubernetes-vip',
  'lab-file',
  'drill',
  'manifests',
  'adapt',
].map((of) => `${of}-worker`);

describe('a worker’s entry file', () => {
  it.each(workers)('%s isn’t imported by any script', (worker) => {
    const own = scripts.filter((path) => path.startsWith(`_astro/${worker}-`));
    expect(own).toHaveLength(1);
    expect(imported).not.toContain(own[0]);
  });

  it('is separate from the engine chunk, which is imported', () => {
    const parts = [...imported].filter((path) => path.startsWith('_astro/engine-'));
    expect(parts).toHaveLength(workers.length);
  });
});
