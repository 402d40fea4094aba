/**
 * The quorum lab, with three etcd members. The reader stops one, then two, restores quorum,
 * partitions the network and finally rigs an election. The guided steps' checks are in
 * failures.ts, and the last one's in your-turn.ts.
 */
import { etcdTopology } from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { stopped } from '../kit/starts/starts.ts';
import { back, breaks, cut, leader, oneDown, staleRead, twoDown, write } from './failures.ts';
import { words } from './steps.ts';
import { checkRigged } from './your-turn.ts';

export const lesson: Lesson = {
  words,
  seed: 'quorum-1',
  topology: etcdTopology(3),
  ...checklists(words, {
    leader,
    write,
    'one-down': oneDown,
    'two-down': twoDown,
    'stale-read': staleRead,
    back,
    cut,
    'your-turn': { breaks, tasks: [{ check: checkRigged }] },
  }),
  starts: {
    'two-down': [stopped('etcd-2', 'etcd')],
    'stale-read': [stopped('etcd-2', 'etcd'), stopped('etcd-3', 'etcd')],
    back: [stopped('etcd-2', 'etcd'), stopped('etcd-3', 'etcd')],
    cut: [stopped('etcd-3', 'etcd')],
  },
};
