import { relative } from 'node:path';
import { build } from 'vite';
import { describe, expect, it } from 'vitest';
import { etcdLessons, lessons } from '../../../labs/lessons/index.ts';
import { teamAlias } from '../../../scripts/build/team-alias.mjs';
import { sampled } from '../../sampling.ts';

/** The source files in a worker's first download. Vite builds it, since that expands the globs. */
async function sourcesOf(worker: string): Promise<readonly string[]> {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    resolve: { alias: teamAlias },
    build: {
      write: false,
      minify: false,
      rolldownOptions: { input: `labs/host/worker/${worker}.ts` },
    },
  });
  const chunks = [result]
    .flat()
    .flatMap((one) => ('output' in one ? one.output : []))
    .filter((file) => file.type === 'chunk');
  const first = new Set(chunks.filter(({ isEntry }) => isEntry));
  for (const { imports } of first) {
    for (const chunk of chunks) if (imports.includes(chunk.fileName)) first.add(chunk);
  }
  return [...first]
    .flatMap(({ moduleIds }) => moduleIds)
    .map((id) => relative('', id).replaceAll('\\', '/'));
}

const workers = ['etcd-worker', 'kubernetes-worker', 'kubernetes-vip-worker'];

const onDemand = [
  /^node_modules\/re2js\//,
  /^labs\/shell\/(awk|jq|vim|nano|etcdutl|crictl|coreutils)\/index/,
  /^labs\/shell\/kubectl\/commands\/(explain|describe|rollout)\//,
];

describe("a worker's first download", () => {
  it.each(sampled(workers, { ci: 2 }))(
    'for %s includes bash, but no on-demand code or other lessons',
    async (worker) => {
      const sources = await sourcesOf(worker);
      expect(sources).toContain('labs/shell/bash/interactive.ts');
      for (const pattern of onDemand) {
        expect(sources.filter((source) => pattern.test(source))).toEqual([]);
      }
      const bundled = lessons
        .map(({ words }) => words.id)
        .filter((id) => sources.includes(`labs/lessons/${id}/lesson.ts`));
      const expected = worker === 'etcd-worker' ? etcdLessons.map(({ words }) => words.id) : [];
      expect(bundled, 'An etcd lesson needs an etcd-worker.ts, like quorum').toEqual(expected);
    },
  );

  it('can omit lessons, because each lesson’s id matches its folder', async () => {
    for (const lesson of lessons) {
      const file = (await import(`../../../labs/lessons/${lesson.words.id}/lesson.ts`)) as {
        lesson: unknown;
      };
      expect(file.lesson).toBe(lesson);
    }
  });

  it('has no Kubernetes code in the etcd worker', async () => {
    const sources = await sourcesOf('etcd-worker');
    const kubernetes = /^labs\/cluster\/(apiserver|controllers|kubelet|scheduler|balancer)\//;
    expect(sources.filter((source) => kubernetes.test(source))).toEqual([]);
  });
});
