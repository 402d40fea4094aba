import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import type { LabView, Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import { findFault } from '../../labs/lessons/kit/definition/check-lesson.ts';
import {
  etcdTopology,
  findObject,
  stackedTopology,
  withFiles,
  withSetup,
} from '../../labs/lessons/kit/teams/for-teams.ts';

const shop = `apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
  - port: 80
`;

const ready = withFiles(stackedTopology(1, 1), { 'shop.yaml': shop });

const lesson: Lesson = {
  words: {
    id: 'team/shop',
    title: 'Shop',
    summary: 'A shop.',
    minutes: 5,
    profile: 'kubernetes',
    firstTerminal: 'workstation',
    steps: ['first', 'second'].map((id) => {
      return { id, title: id, text: id, done: id, hints: ['', '', ''], solution: [] };
    }),
  },
  seed: 'shop',
  topology: withSetup(ready, 'kubectl apply -f shop.yaml'),
  checks: {
    first: (view: LabView) => {
      const found = findObject(view, '/registry/services/specs/default/shop');
      return found?.spec?.['type'] === 'ClusterIP' ? undefined : 'There is no shop.';
    },
    second: () => {
      throw new Error('oops');
    },
  },
  starts: {},
};

test('a lab can start with files and setup commands, and its checks can find objects', async () => {
  const session = await openSession({ lesson });
  expect(session.checkSteps()).toEqual([
    { id: 'first', state: 'passed' },
    { id: 'second', state: 'current', why: 'This step’s check has a bug: oops.' },
  ]);
});

test('a failed setup command is reported with its output', async () => {
  const topology = withSetup(ready, 'cat nothing.yaml');
  await expect(openSession({ lesson: { ...lesson, topology } })).rejects.toThrow(
    /`cat nothing\.yaml` exited with code 1\. Output: cat: nothing\.yaml: No such file/,
  );
});

test('setup commands in an etcd lab have the etcdctl endpoints configured', async () => {
  const words = { ...lesson.words, profile: 'etcd' as const };
  const topology = withSetup(etcdTopology(1), 'etcdctl put colour blue');
  const session = await openSession({ lesson: { ...lesson, words, topology } });
  expect(session.cluster.kernel.panics).toEqual([]);
});

test('inconsistencies in a lesson are reported', () => {
  const { checks, words } = lesson;
  const faults = [
    lesson,
    { ...lesson, checks: { first: checks['first']! } },
    { ...lesson, starts: { frist: [] } },
    { ...lesson, words: { ...words, profile: 'etcd' as const } },
    { ...lesson, words: { ...words, firstTerminal: 'desk' } },
  ].map(findFault);
  expect(faults).toEqual([
    '',
    "The step 'second' has no check in `checks`.",
    "`starts` names a step 'frist'. The steps are first, second.",
    "`profile` is 'etcd', and its cluster has 'kubernetes'.",
    "`firstTerminal` is 'desk'. The hosts are workstation, lb, cp-1, worker-1.",
  ]);
});

test.each([
  [['etcd', 'Deployment/shop'], /^$/],
  [['apiserver'], /^The step 'first' .* can’t name “apiserver”/],
  ['etcd', /needs a list/],
])('the focus %j is checked with the rest of a lesson', (focus, fault) => {
  const steps = lesson.words.steps.map((step) => ({ ...step, focus: focus as never }));
  expect(findFault({ ...lesson, words: { ...lesson.words, steps } })).toMatch(fault);
});
