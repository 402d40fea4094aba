import { describe, expect, it } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { findFault } from '../../labs/lessons/faults.ts';
import {
  etcdTopology,
  stackedTopology,
  withFiles,
  withSetup,
  type Lesson,
} from '../../labs/lessons/for-teams.ts';
import { toLesson } from '../../labs/lessons/team.ts';
import { run } from '../host/records/terminal.ts';
import { lesson as released } from './kept/labs/silent-worker/lesson.ts';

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
    const overridden: Lesson['topology'] = { ...stackedTopology(1, 1), outfit: 'kubernetes-vip' };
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
