import { build } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { kubernetesLessons } from '../../labs/lessons/about-kubernetes.ts';
import { lessons } from '../../labs/lessons/index.ts';

/** The source files in a worker's initial download, excluding dynamic imports. */
async function sourcesOf(worker: string): Promise<readonly string[]> {
  const { metafile } = await build({
    entryPoints: [`labs/host/worker/${worker}.ts`],
    bundle: true,
    splitting: true,
    format: 'esm',
    outdir: 'nowhere',
    write: false,
    metafile: true,
  });
  const { outputs } = metafile;
  const waiting = Object.keys(outputs).filter((name) => name.endsWith(`${worker}.js`));
  const seen = new Set(waiting);
  for (const name of seen) {
    for (const { path, kind } of outputs[name]!.imports) {
      if (kind === 'import-statement') seen.add(path);
    }
  }
  return [...seen].flatMap((name) => Object.keys(outputs[name]!.inputs));
}

const workers = ['etcd-worker', 'kubernetes-worker', 'kubernetes-vip-worker'];

const onDemand = [
  /^node_modules\/re2js\//,
  /^labs\/shell\/(awk|jq|vim|nano|etcdutl|crictl|coreutils)\/index/,
  /^labs\/shell\/kubectl\/commands\/(explain|describe|rollout)\//,
];

describe("a worker's first download", () => {
  it.each(workers)('%s has bash, but no on-demand code or other lessons', async (worker) => {
    const sources = await sourcesOf(worker);
    expect(sources).toContain('labs/shell/bash/interactive.ts');
    for (const pattern of onDemand) {
      expect(sources.filter((source) => pattern.test(source))).toEqual([]);
    }
    const brought = lessons
      .map(({ words }) => words.id)
      .filter((id) => sources.includes(`labs/lessons/${id}/lesson.ts`));
    expect(brought).toEqual(worker === 'etcd-worker' ? ['quorum'] : []);
  });

  it("can leave lessons out, because each one's id names its folder", async () => {
    for (const lesson of kubernetesLessons) {
      const file = (await import(`../../labs/lessons/${lesson.words.id}/lesson.ts`)) as {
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
