/**
 * The last cluster of Essentials, and the answer to the HA chapter's design question. The reader
 * proves that five stacked nodes survive the loss of any two. The proof has to be a write, because
 * that is what needs a quorum of etcd's members.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { withShop } from '../kit/essentials/shop.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'essentials-five-nodes-1',
  topology: withShop(stackedTopology(5, 2)),
};
