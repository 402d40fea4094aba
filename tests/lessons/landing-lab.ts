import { SECOND } from '../../labs/cluster/kernel/index.ts';
import {
  planExperiment,
  replicasOf,
  type ExperimentId,
  type History,
} from '../../src/landing/live/experiments.ts';
import { explain, type Explanation } from '../../src/landing/live/explanation.ts';
import { openObservedLab } from '../site/lab/inspector/observed-lab.ts';

export async function openLanding() {
  const { session, scene } = await openObservedLab('landing');
  let history: History = {};
  const start = (id: ExperimentId): void => {
    const plan = planExperiment(id, scene(), history)!;
    history = plan.history;
    for (const fault of plan.faults) session.input({ type: 'fault', fault });
    if (plan.command)
      session.input({ type: 'type', terminal: 'workstation', text: `${plan.command}\r` });
  };
  /** Runs an experiment to its end, and returns every explanation shown along the way. */
  const run = (id: ExperimentId): Explanation[] => {
    start(id);
    const seen: Explanation[] = [];
    const endUs = session.nowUs + 600 * SECOND;
    while (session.nowUs < endUs) {
      session.runTo(session.nowUs + (SECOND / 10) * (seen.at(-1)?.fastForward?.speed ?? 1));
      const now = explain(scene(), history);
      if (now.text !== seen.at(-1)?.text) seen.push(now);
      if (now.tone !== 'waiting') break;
    }
    return seen;
  };
  const nodes = (): (string | undefined)[] =>
    replicasOf(scene())
      .map(({ node }) => node)
      .sort();
  return { session, scene, start, run, nodes, now: () => explain(scene(), history) };
}
