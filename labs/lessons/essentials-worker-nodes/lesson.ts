/**
 * The second Essentials lab. The reader sees the kubelet restart a container, uses a Service, and
 * then loses `worker-1` in stages: first its kubelet, then its power. In *Your turn*, they spread
 * the shop's pods over both workers again, so that it survives the next failure.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { withShop } from '../kit/essentials/shop.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'essentials-worker-nodes-1',
  topology: withShop(stackedTopology(1, 2)),
};
