/**
 * The stacked etcd lab. The reader fails a member, an API server, one node and two nodes, then
 * replaces a member. Each failure takes away more than the last, so that they see where an API
 * server's loss ends and the loss of quorum begins.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'stacked-5',
  topology: stackedTopology(3, 2),
};
