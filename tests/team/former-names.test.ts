import { readFileSync } from 'node:fs';
import { describe, expect, expectTypeOf, it } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import * as incident from '../../labs/incidents/for-teams.ts';
import { findFault } from '../../labs/lessons/kit/definition/check-lesson.ts';
import * as lab from '../../labs/lessons/kit/teams/for-teams.ts';
import { toLesson } from '../../labs/lessons/kit/teams/team.ts';
import { run } from '../host/records/terminal.ts';
import { lesson as released } from './kept/labs/silent-worker/lesson.ts';

const { etcdTopology, stackedTopology, withFiles, withSetup } = lab;

describe('a team’s lab that uses the released names', () => {
  it('has its `outfit` read as its profile', () => {
    const lesson = toLesson('team/silent-worker', released);
    expect(lesson.words.profile).toBe('kubernetes');
    expect(findFault(lesson)).toBe('');
  });

  it('can read and write a topology’s `outfit`', () => {
    const { name, machines, outfit } = etcdTopology(3);
    expect(outfit).toBe('etcd');
    const topology = withFiles({ name, machines, outfit }, { 'note.txt': 'hello' });
    const overridden: lab.Lesson['topology'] = {
      ...stackedTopology(1, 1),
      outfit: 'kubernetes-vip',
    };
    const earlierRevisions = [{ seed: 'old', topology: overridden }];
    const lesson = toLesson('team/own', { ...released, topology, earlierRevisions });
    expect(lesson.topology.profile).toBe('etcd');
    expect(lesson.earlierRevisions?.[0]?.topology.profile).toBe('kubernetes-vip');
  });

  it('finds the user’s pods under `guests`', async () => {
    const topology = withSetup(stackedTopology(1, 1), 'kubectl run shop --image=nginx');
    const session = await openSession({ lesson: toLesson('team/own', { ...released, topology }) });
    run(session, 'kubectl wait --for=condition=Ready pod/shop');
    const worker = session.takeScene().machines.find(({ name }) => name === 'worker-1');
    expect(worker?.guests).toEqual([{ name: 'shop', count: 1 }]);
  });
});

/** What each entry point exported at b6f1e498 and at f11e6ebe, which had the same names. */
const releasedExports = {
  '#course/lab': {
    values: `answering countServing cut etcdTopology externalTopology fileExists fileSays findLoss
      findObject frozen hasRun jumped keyExists leads off podsNamed seen shelved stackedTopology
      stopped virtualTopology withFiles withNames withPast worked zonedTopology`,
    current: lab,
  },
  '#course/incident': {
    values: `editManifest externalTopology holds reboot restartAddon restartService
      restartStaticPod stackedTopology virtualTopology withFiles zonedTopology`,
    current: incident,
  },
};

describe('the names that a team’s folder imports', () => {
  it.each(Object.entries(releasedExports))('are still exported by %s', (_, { values, current }) => {
    expect(Object.keys(current)).toEqual(expect.arrayContaining(values.split(/\s+/)));
  });

  it.each([
    ['fileSays', 'fileContains'],
    ['seen', 'ensure'],
    ['shelved', 'manifestMoved'],
    ['withNames', 'withCoreDns'],
    ['withPast', 'withSetup'],
    ['worked', 'succeeded'],
  ] as const)('include %s as an alias of %s', (former, current) => {
    expect(lab[former]).toBeTypeOf('function');
    expect(lab[former]).toBe(lab[current]);
  });

  // Types don't exist at run time, so this reads the export statements.
  it.each([
    [
      'lessons/kit/teams',
      `Check CommandRecord LabView Lesson LessonWords Scene SeenMachine SeenObject Start
        TopologySpec`,
    ],
    ['incidents', 'Cause Incident'],
  ])('include the released types of labs/%s', (folder, types) => {
    const source = readFileSync(
      new URL(`../../labs/${folder}/for-teams.ts`, import.meta.url),
      'utf8',
    );
    const exported = [...source.matchAll(/^export type \{([^}]*)\}/gm)].flatMap(([, list]) =>
      list!.split(',').map((specifier) => specifier.trim().split(' ').at(-1)),
    );
    expect(exported).toEqual(expect.arrayContaining(types.split(/\s+/)));
  });

  // Checked by tsc.
  it('include the renamed types as aliases', () => {
    expectTypeOf<lab.SeenMachine>().toEqualTypeOf<lab.MachineSnapshot>();
    expectTypeOf<lab.SeenObject>().toEqualTypeOf<lab.ObjectSnapshot>();
    expectTypeOf<lab.LessonWords>().toEqualTypeOf<lab.LessonText>();
  });
});
