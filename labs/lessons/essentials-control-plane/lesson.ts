/**
 * The first Essentials lab. The reader meets the control plane components one at a time, stops
 * three of them, and then diagnoses a failure without the diagram. In that last step the page picks
 * the component to stop, so the checks accept either the scheduler or the controller manager.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { withShop } from '../kit/essentials/shop.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  seed: 'essentials-control-plane-1',
  topology: withShop(stackedTopology(1, 2)),
};
