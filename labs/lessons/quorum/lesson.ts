/**
 * The quorum lab, with three etcd members. The reader stops one, then two, restores quorum,
 * partitions the network and finally rigs an election. Its hosts run only etcd, so the page loads
 * the smaller worker in etcd-worker.ts, and draws the members as a Raft ring.
 */
import { etcdTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'quorum-1',
  topology: etcdTopology(3),
};
