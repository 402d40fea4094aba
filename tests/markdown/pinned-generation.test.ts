// `clusterGeneration` in the frontmatter. The sample passed on 0.2.0, which has generation 6.
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import { generations } from '../../labs/cluster/kernel/index.ts';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { readDocument } from '../../labs/host/markdown/read-document.ts';
import { decodeLabFileLink, encodeLabFile } from '../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument, LabSource } from '../../labs/host/protocol/lab-file.ts';
import { startingCluster } from '../../labs/host/records/index.ts';
import { LATEST_GENERATION } from '../../labs/topology/generations.ts';
import { fence, frontmatter, read } from './lab-files.ts';
import { runTest } from './run-test.ts';

const unpinned = readFileSync('tests/markdown/firewall-sample.md', 'utf8');
const pinnedTo = (value: string | number): string =>
  unpinned.replace('cluster: etcd-3\n', `cluster: etcd-3\nclusterGeneration: ${value}\n`);

describe('quorate test', () => {
  const reportOn = async (text: string): Promise<string> =>
    (await runTest({ 'lab.md': text })).stdout;

  test('fails the firewall lab from 0.2.0, and suggests a pin', async () => {
    const report = await reportOn(unpinned);
    expect(report).toContain('lab.md:14: `etcdctl put firewall on` exited with code 1.');
    expect(report).toContain('add `clusterGeneration: 6` to its frontmatter');
    expect(report).toContain('a real mistake in the file');
    expect(report).toMatch(/\n\n0 passed, 1 failed\n$/);
  });

  test('passes it once it pins that release’s generation', async () => {
    expect(await reportOn(pinnedTo(6))).toMatch(/0 warnings, 0 notes\.\n\n1 passed, 0 failed\n$/);
  });

  test.each([
    ['passes', [frontmatter('cluster: etcd-1'), fence('sh', 'true')], '1 passed'],
    [
      'has a pin',
      [frontmatter('cluster: etcd-1', 'clusterGeneration: 6'), fence('sh', 'false')],
      '1 failed',
    ],
    [
      'fails on every generation',
      [frontmatter('cluster: etcd-1'), fence('sh', 'false')],
      '1 failed',
    ],
    ['has nothing to run', [frontmatter('cluster: etcd-1')], '1 failed'],
    ['is a page of text', ['# Notes'], '1 skipped'],
    ['can’t be read', [frontmatter('cluster: none')], '1 failed'],
  ])('suggests no pin for a file that %s', async (_, parts, result) => {
    const report = await reportOn(parts.join('\n'));
    expect(report).toContain(result);
    expect(report).not.toContain('clusterGeneration');
  });
});

describe('a page', () => {
  function open(source: LabSource): LabDocument {
    const reply = readDocument(source);
    if ('mistake' in reply) throw new Error(reply.mistake.message);
    return reply.lab;
  }

  /** Without a seed, this is a first run or *Start over*. */
  const generationIn = (source: LabSource, seed?: string): number | undefined =>
    startingCluster(compileLab(open(source).file), seed).topology.generation;

  const file = { name: 'lab', text: pinnedTo(6) };

  test('starts a file, and a link to it, on the pinned generation', async () => {
    const linked = await decodeLabFileLink(await encodeLabFile(open(file).source));
    expect(generationIn(file)).toBe(6);
    expect(generationIn(linked as LabSource)).toBe(6);
  });

  test('starts an unpinned file on the latest, under the id that 0.3.0 gave it', () => {
    const source = { name: 'lab', text: unpinned };
    expect(generationIn(source)).toBe(LATEST_GENERATION);
    expect(open(source).file.id).toBe('markdown/2e8ebbc12513f3be');
  });

  test('replays a run on the generation that it was saved with', () => {
    expect(generationIn(file, 'etcd-3;generation=7')).toBe(7);
  });

  test.each([6, 99, 'blue'])('keeps the generation of a link that ignored the pin %s', (pin) => {
    const link = { name: 'lab', text: pinnedTo(pin), version: 'v1.36.3', generation: 7 };
    expect(generationIn(link)).toBe(7);
  });

  test('asks for a newer site if the link is pinned to a later generation', () => {
    const link = { name: 'lab', text: pinnedTo(99), version: 'v1.36.3', generation: 99 };
    expect(readDocument(link)).toMatchObject({ mistake: { needsNewerRelease: true } });
  });
});

describe('the frontmatter', () => {
  const mistakeIn = (text: string): unknown => readDocument({ name: 'lab', text });

  test.each(['6', '"6"', '“6”', '6 # as on 0.2.0', '6\r'])('reads %j as 6', (value) => {
    expect(read(pinnedTo(value)).generation).toBe(6);
  });

  test.each(['0', '-1', '6.5', 'latest', '', '[6]'])('refuses %j', (value) => {
    const message = `\`clusterGeneration\` must be a whole number from 1 to ${LATEST_GENERATION}.`;
    expect(mistakeIn(pinnedTo(value))).toEqual({ mistake: { line: 4, message } });
  });

  test.each(['0.2.0', 'v0.3.0'])('refuses the release number %s', (value) => {
    const message = expect.stringMatching(/not a release number.*docs\/compatibility\.md/);
    expect(mistakeIn(pinnedTo(value))).toEqual({ mistake: { line: 4, message } });
  });

  test('says that a later generation needs a newer release', () => {
    expect(mistakeIn(pinnedTo(LATEST_GENERATION + 1))).toEqual({
      mistake: { line: 4, message: expect.stringContaining('use a newer release') },
    });
  });

  test('refuses a Kubernetes version that came after the generation', () => {
    const [first] = generations;
    const { kubernetes } = first!;
    Object.assign(first!, { kubernetes: kubernetes.slice(0, 1) });
    onTestFinished(() => void Object.assign(first!, { kubernetes }));
    expect(() => read(frontmatter('clusterGeneration: 1', 'cluster: { version: 1.36 }'))).toThrow(
      'Generation 1 has no Kubernetes v1.36.3.',
    );
  });

  test.each(['clusterGeneration', 'generation'])('moves `%s` out of `cluster`', (key) => {
    expect(() => read(frontmatter('cluster:', `  ${key}: 6`))).toThrow('outside `cluster`');
  });

  test.each(['cluster_generation', 'clustergeneration', 'generation'])('warns of `%s`', (key) => {
    expect(read(frontmatter(`${key}: 6`))).toMatchObject({
      generation: LATEST_GENERATION,
      warnings: [{ line: 2, message: expect.stringContaining('Did you mean `clusterGeneration`') }],
    });
  });

  test('warns of a pin below an adapted file’s frontmatter', () => {
    expect(read(frontmatter('quorate: {}'), frontmatter('clusterGeneration: 6')).warnings).toEqual([
      { line: 4, message: expect.stringContaining('Move `clusterGeneration` there') },
    ]);
  });

  test('leaves another tool’s `generation` alone', () => {
    expect(read(frontmatter('generation: automatic')).warnings).toEqual([]);
  });
});

test.each([
  ['YAML', frontmatter('clusterGeneration: 6')],
  ['YAML below a comment', `<!-- Draft -->\n${frontmatter('clusterGeneration: 6')}`],
  ['TOML', '+++\nclusterGeneration = 6\n+++'],
])('adapting a runbook keeps a pin in %s', (_, top) => {
  const { text } = adaptRunbook(`${top}\n${fence('sh', 'kubectl drain <node>')}\n`);
  expect(read(text)).toMatchObject({ generation: 6, isAdapted: true });
});
