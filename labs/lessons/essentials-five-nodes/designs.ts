/*
 * The labs for the wrong answers to the HA chapter's design question. The reader runs the same test
 * as on five nodes, and the last task says why the design falls short.
 */
import { externalTopology, stackedTopology, type TopologySpec } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { withShop } from '../kit/essentials/shop.ts';
import { fiveExternal, fourStacked, threeExternal } from './steps.ts';

export const designLabs: readonly Lesson[] = [
  createLab(fourStacked, stackedTopology(4, 2)),
  createLab(threeExternal, externalTopology(3, 3, 2)),
  createLab(fiveExternal, externalTopology(5, 3, 2)),
];

function createLab(lab: Omit<Lesson, 'seed' | 'topology'>, topology: TopologySpec): Lesson {
  return { ...lab, seed: `${lab.words.id}-1`, topology: withShop(topology) };
}
