/** Runs the same failures against both etcd topologies, one after the other. */
import { playgrounds } from '../../lessons/playground/lesson.ts';
import { profile } from '../../topology/profiles/kubernetes-profile.ts';
import { runWithImports } from '../modules/index.ts';
import { kubernetesModules } from '../modules/kubernetes.ts';
import {
  layouts,
  topologyNames,
  type ComparisonReply,
  type Trial,
} from '../protocol/comparison.ts';
import { runTrial } from './comparison.ts';

export async function compareTopologies(
  trial: Trial,
  reply: (message: ComparisonReply) => void,
): Promise<void> {
  try {
    for (const [done, layout] of layouts.entries()) {
      const lesson = playgrounds.find(({ topology }) => topology.name === topologyNames[layout])!;
      const fate = await runWithImports(
        kubernetesModules,
        runTrial(lesson, profile, layout, trial, (share) =>
          reply({ type: 'progress', share: (done + share) / layouts.length }),
        ),
      );
      reply({ type: 'fate', fate });
    }
  } catch (error) {
    reply({ type: 'failed', message: String(error) });
  }
}
