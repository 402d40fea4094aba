/**
 * The third cluster of Essentials' HA chapter. With etcd on its own hosts, the API survives the two
 * node failures that stopped the stacked cluster, but it still needs etcd's quorum. The checks
 * count the hosts that are off, so any two of each kind will do.
 */
import { externalTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { withShop } from '../kit/essentials/shop.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'essentials-external-1',
  topology: withShop(externalTopology(3, 3, 2)),
};
