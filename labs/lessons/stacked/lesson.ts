/**
 * The stacked etcd lab. The reader fails a member, an API server, one node and two nodes, then
 * replaces a member.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'stacked-5',
  topology: stackedTopology(3, 2),
};
