import { expect, test } from 'vitest';
import { openAt, openLab } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { run as runLine } from '../../../tests/host/records/terminal.ts';
import { lesson } from './lesson.ts';

const etcd = (verb: string, n: number): string => `ssh etcd-${n} systemctl ${verb} etcd; sleep 3`;

test('an election that etcd-3 won during the guided steps doesn’t pass Your turn', async () => {
  const { run } = await openLab(lesson);
  const put = 'etcdctl put course x';
  const lines = [etcd('stop', 2), put, etcd('stop', 1), put, etcd('start', 2)];
  expect(run('your-turn', ...lines)).toContain('last member of an earlier step');
});

test('a reader who skips to the stale read has a value to read', async () => {
  const session = await openAt(lesson, 'stale-read');
  playStep(session, 'stale-read');
  expect(runLine(session, 'etcdctl get course --consistency=s')).toContain('one-down');
});

testAttempts(lesson, [
  {
    what: 'partitions instead of stops',
    lines: [
      { kind: 'cut', from: 'etcd-2', to: 'etcd-1' },
      { kind: 'cut', from: 'etcd-2', to: 'etcd-3' },
      'sleep 3; ssh etcd-3 etcdctl put a b',
      { kind: 'cut', from: 'etcd-1', to: 'etcd-3' },
      'sleep 3',
      { kind: 'mend', from: 'etcd-2', to: 'etcd-3' },
      'sleep 5',
    ],
  },
  {
    what: 'move-leader',
    lines: ['etcdctl move-leader f3aa90ebec496bdd; sleep 1', etcd('stop', 1)],
    refusal: 'nothing kept the others from winning',
  },
  {
    what: 'letting etcd-3 miss the write',
    lines: [etcd('stop', 3), 'etcdctl put a b', etcd('stop', 2), etcd('start', 3)],
    refusal: 'isn’t the leader',
  },
]);
