/**
 * The second cluster of Essentials' HA chapter, with three stacked control-plane nodes. The reader
 * fails over an API server and a controller manager, then powers off one node and a second. The
 * checks count failures, so any nodes will do, except that the controller manager must be the
 * leader.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { withShop } from '../kit/essentials/shop.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'essentials-stacked-1',
  topology: withShop(stackedTopology(3, 2)),
};
