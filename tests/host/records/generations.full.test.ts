// Which etcd release each kind of lab gets. See "Cluster generations" in docs/compatibility.md.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { incidentLab } from '../../../labs/host/incident/incident-lab.ts';
import { compileLab } from '../../../labs/host/markdown/index.ts';
import { readDocument } from '../../../labs/host/markdown/read-document.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { decodeLabFileLink, encodeLabFile } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument, LabSource } from '../../../labs/host/protocol/lab-file.ts';
import { formatSeed } from '../../../labs/host/protocol/seed.ts';
import { startingCluster } from '../../../labs/host/records/index.ts';
import { findIncident } from '../../../labs/incidents/index.ts';
import { findProblem } from '../../../labs/incidents/validate.ts';
import { findFault } from '../../../labs/lessons/kit/definition/check-lesson.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { toLesson } from '../../../labs/lessons/kit/teams/team.ts';
import { generationOf, LATEST_GENERATION } from '../../../labs/topology/generations.ts';
import { parseRecord, type LabRecord } from '../../../src/lab/session/records/record-format.ts';
import { incident as teamIncident } from '../../team/kept/incidents/checkout-down.ts';
import { lesson as pinnedLesson } from '../../team/kept/9e5be51b/labs/silent-worker/lesson.ts';
import { run } from './terminal.ts';

const NEW_LABS = '3.6';
const quorum = findLesson('quorum')!;

const etcdOf = (lab: Lesson, seed?: string): string =>
  generationOf(startingCluster(lab, seed).topology).etcd;

const readSample = (file: string): string => readFileSync(`tests/host/stored/${file}`, 'utf8');

function savedSeed(format: number): string {
  const texts = JSON.parse(readSample(`record-${format}.json`)) as Record<string, string>;
  return (parseRecord('quorum', (key) => texts[key]) as LabRecord).head.seed!;
}

describe('a course lab', () => {
  it(`starts with etcd ${NEW_LABS}`, () => {
    const incident = incidentLab(findIncident('kubectl-down')!, '1aaaaa');
    const labs = [quorum, findLesson('playground/stacked-5-4')!, incident];
    expect(labs.map((lab) => etcdOf(lab))).toEqual([NEW_LABS, NEW_LABS, NEW_LABS]);
  });

  it.each([
    [1, '3.5.30'],
    [4, '3.5.30'],
    [5, '3.5.30'],
    [6, '3.6.8'],
  ])('saved in format %i runs etcd %s, also once it is saved again', async (format, version) => {
    const opened = await openSession({ lesson: quorum, seed: savedSeed(format) });
    const reopened = await openSession({ lesson: quorum, seed: opened.recording(0).seed });
    for (const session of [opened, reopened]) {
      expect(run(session, 'etcdctl endpoint status')).toContain(`, ${version}, `);
    }
  });

  it('from a later generation opens on the latest', () => {
    expect(etcdOf(quorum, 'quorum-1;revision=1;generation=99')).toBe('3.6');
  });

  it('has each generation’s etcd in its static pod and kubeadm, but the same names', async () => {
    const lesson = findLesson('playground/stacked-1-2')!;
    const [first, second] = await Promise.all(
      [1, 2].map(async (generation) => {
        const session = await openSession({ lesson, seed: `;generation=${generation}` });
        const find = `grep -oE '(experimental|feature|watch)-.*|etcd:3.*'`;
        const read = `ssh cp-1 cat /etc/kubernetes/manifests/etcd.yaml | ${find}`;
        const pods = run(session, 'kubectl get pods -A -o name');
        const installed = run(session, read).split('\n');
        run(session, 'ssh cp-1 rm /etc/kubernetes/manifests/etcd.yaml');
        run(session, 'ssh cp-1 kubeadm init phase etcd local');
        expect(run(session, read).split('\n')).toEqual(installed);
        expect(run(session, 'ssh cp-1 kubeadm config images list')).toContain(installed.at(-1));
        return { pods, installed };
      }),
    );
    expect(first!.installed).toEqual([
      'experimental-initial-corrupt-check=true',
      'experimental-watch-progress-notify-interval=5s',
      'etcd:3.5.30-0',
    ]);
    expect(second!.installed).toEqual([
      'feature-gates=InitialCorruptCheck=true',
      'watch-progress-notify-interval=5s',
      'etcd:3.6.8-0',
    ]);
    expect(first!.pods).toContain('pod/coredns-');
    expect(second!.pods).toBe(first!.pods);
  });
});

describe('a team’s', () => {
  const { clusterGeneration: _, ...teamLesson } = pinnedLesson;

  const incident = { ...teamIncident, id: 'team/checkout-down' };
  const labOn = (pin: { clusterGeneration?: number }): Lesson[] => [
    toLesson('team/own', { ...teamLesson, ...pin }),
    incidentLab({ ...incident, ...pin }, '1aaaaa'),
  ];
  const generationIn = (lab: Lesson): number | undefined => startingCluster(lab).generation;

  it('lab and incident get the latest generation, unless they pin one', () => {
    expect(labOn({}).map(generationIn)).toEqual([LATEST_GENERATION, LATEST_GENERATION]);
    expect(labOn({ clusterGeneration: 1 }).map((lab) => etcdOf(lab))).toEqual(['3.5', '3.5']);
    expect(labOn({ clusterGeneration: 2 }).map((lab) => etcdOf(lab))).toEqual(['3.6', '3.6']);
  });

  it('saved runs and attempts stay on generation 1 without a pin', () => {
    for (const [at, lab] of labOn({}).entries()) {
      const seed = formatSeed(startingCluster(labOn({ clusterGeneration: 1 })[at]!));
      expect(startingCluster(lab, seed).generation).toBe(1);
      expect(etcdOf(lab, savedSeed(5))).toBe('3.5');
    }
  });

  it.each([0, 1.5, 3.6, 99])('`clusterGeneration` can’t be %d', (clusterGeneration) => {
    const problem = '`clusterGeneration` must be a whole number from 1 to';
    const lesson = toLesson('team/own', { ...teamLesson, clusterGeneration });
    expect(findFault(lesson)).toContain(problem);
    expect(findProblem({ ...teamIncident, clusterGeneration })).toContain(problem);
  });
});

describe('a Markdown lab', () => {
  const read = (source: LabSource) => (readDocument(source) as { lab: LabDocument }).lab;
  const etcdIn = (source: LabSource): string => etcdOf(compileLab(read(source).file));
  const decode = async (link: string) =>
    (await decodeLabFileLink(link.replace(/.*#md=/, ''))) as LabSource;
  const file = { name: 'lab', text: '# Lab' };

  it(`gets etcd ${NEW_LABS} from a file, and from a new link`, async () => {
    expect(etcdIn(file)).toBe(NEW_LABS);
    expect(etcdIn(await decode(await encodeLabFile(read(file).source)))).toBe(NEW_LABS);
  });

  it.each([
    [1, '3.5'],
    [2, '3.6'],
  ])('in a link of format %i has etcd %s, also when it is shared again', async (format, etcd) => {
    const source = await decode(readSample(`lab-link-${format}.txt`));
    expect(etcdIn(source)).toBe(etcd);
    expect(etcdIn(await decode(await encodeLabFile(read(source).source)))).toBe(etcd);
    expect(read(source).file.id).toBe('markdown/b7480901f8e81d91');
  });

  it('keeps etcd 3.5 if its saved copy names no generation', () => {
    const [saved] = Object.values(JSON.parse(readSample('lab-file-1.json')) as object);
    expect(etcdIn(JSON.parse(saved as string) as LabSource)).toBe('3.5');
  });

  it('from a later generation is refused', () => {
    expect(readDocument({ ...file, generation: 99 })).toMatchObject({
      mistake: { message: expect.stringContaining('newer release') as string },
    });
  });
});
