import '../../../labs/host/modules/preload.ts';
import { runPreloaded } from '../../../labs/cluster/kernel/index.ts';
import { runTrial } from '../../../labs/host/comparison/comparison.ts';
import { layouts, topologyNames, type Trial } from '../../../labs/host/protocol/comparison.ts';
import { playgrounds } from '../../../labs/lessons/playground/lesson.ts';
import { profile } from '../../../labs/topology/profiles/kubernetes-profile.ts';
import { costOf, type Cost } from './cost.ts';

const trial: Trial = { losses: ['one-member'], checkSeconds: 2 };

export const comparisonCost = (): Cost => costOf(compare);

function compare(): void {
  for (const layout of layouts) {
    const lesson = playgrounds.find(({ topology }) => topology.name === topologyNames[layout])!;
    runPreloaded(runTrial(lesson, profile, layout, trial));
  }
}
