/**
 * The external etcd lab. The reader fails two control-plane nodes, then one etcd member, then two.
 * In the stacked lab, the same two node failures also cost etcd its quorum. Here they don't,
 * because the members run on hosts of their own.
 */
import { externalTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'external-1',
  topology: externalTopology(3, 3, 2),
};
