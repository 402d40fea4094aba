/**
 * The first cluster of Essentials' HA chapter. The reader powers off its only control-plane node,
 * sees `kubectl` fail and powers the node back on. It's a lab of its own because the chapter's next
 * page needs three nodes, and a lab can't change its topology.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { withShop } from '../kit/essentials/shop.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'essentials-single-node-1',
  topology: withShop(stackedTopology(1, 2)),
};
