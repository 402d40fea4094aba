import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { allImportsOf, dist, importsOf, listFiles } from '../../../scripts/build/built-site.mjs';
import { withImports } from '../../../scripts/build/page-scripts.ts';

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

const isEngine = (path: string): boolean => path.startsWith('_astro/engine-');

function importsOfWorker(worker: string): string[] {
  const entry = scripts.find((path) => path.startsWith(`_astro/${worker}-`))!;
  return importsOf(readFileSync(dist + entry, 'utf8')).map((name) => posix.join('_astro', name));
}

describe('a worker’s entry file', () => {
  it.each(workers)('%s isn’t imported by any script', (worker) => {
    const own = scripts.filter((path) => path.startsWith(`_astro/${worker}-`));
    expect(own).toHaveLength(1);
    expect(imported).not.toContain(own[0]);
  });

  it.each(workers)('%s imports an engine chunk, and the rest in the same round trip', (worker) => {
    const direct = importsOfWorker(worker);
    expect(direct.filter(isEngine)).toHaveLength(1);
    expect(withImports(dist, direct)).toEqual(direct);
  });

  it.each(['etcd-worker', 'kubernetes-worker'])('%s needs only its engine chunk', (worker) => {
    expect(importsOfWorker(worker)).toHaveLength(1);
  });

  it.each(['kubernetes-vip-worker', 'drill-worker'])('%s has no engine of its own', (worker) => {
    expect(importsOfWorker(worker).filter(isEngine)).toEqual(importsOfWorker('kubernetes-worker'));
  });
});
