/*
 * A problem in English, as the sentence under the diagram has it.
 *
 * These words depend on the scene alone. src/lab/narration/model/ rewords a few of them for what
 * the reader has just done.
 *
 * Aim at 105 characters, which is one line on a laptop. Never count down: it's also spoken.
 */
import type { Scene } from '../../scene-shape.ts';
import type { Problem } from '../problems/problem-shape.ts';
import { TO_READER } from '../voice.ts';
import { describeApiServers, describeComponent, describeLeaders } from './components.ts';
import { describeHostFault, describePower, describeSetup, phrasePower } from './hosts.ts';
import { describeNode } from './nodes.ts';
import { describeApiOutage, describeAppOutage, explainAppOutage } from './outages.ts';
import { formatMembers, nameHosts, type Words } from './phrases.ts';
import { describePods, describeStuckPods, describeWorkload } from './workloads.ts';

export function describeProblem(scene: Scene, problem: Problem, voice = TO_READER): Words {
  const members = `${formatMembers(scene)}.`;
  switch (problem.kind) {
    case 'api':
      return describeApiOutage(scene, problem, voice);
    case 'quorum':
      return { lead: `Writes fail: ${formatMembers(scene)}`, rest: '', tone: 'bad' };
    case 'app':
      if (!problem.cause) return describeAppOutage(scene, problem);
      return explainAppOutage(problem, describeProblem(scene, problem.cause, voice));
    case 'other-app':
      return describeAppOutage(scene, problem);

    case 'joining':
    case 'no-pod-network':
    case 'empty-hosts':
    case 'no-control-plane':
      return describeSetup(scene, problem);
    case 'split-virtual-ip':
    case 'network':
    case 'no-space':
    case 'full-disk':
    case 'slow-disk':
    case 'closed-port':
      return describeHostFault(scene, problem);
    case 'power':
      return describePower(scene, problem);
    case 'node':
      return describeNode(scene, problem);

    case 'stray-member': {
      const lead = `Node ${problem.host} is deleted, but its etcd member remains`;
      return { lead, rest: members, tone: 'good' };
    }
    case 'removed-member': {
      const were = `${nameHosts(problem.hosts)} ${problem.hosts.length > 1 ? 'were' : 'was'}`;
      return { lead: `${were} removed from the etcd cluster`, rest: members, tone: 'good' };
    }
    case 'rival-leaders':
    case 'leaderless':
      return describeLeaders(problem);
    case 'component':
      return describeComponent(scene, problem);
    case 'api-memory':
    case 'throttling':
    case 'api-service':
      return describeApiServers(problem);

    case 'stuck-pods':
      return describeStuckPods(scene, problem);
    case 'orphan':
    case 'twin':
    case 'initializing':
    case 'unready-pods':
    case 'rejected-pods':
      return describePods(problem);
    case 'failed-workload':
    case 'short-workload':
    case 'surplus-pods':
    case 'empty-service':
      return describeWorkload(scene, problem);
  }
}

/** A sentence that names a second fault, after the one about the first. */
export function formatAlso(scene: Scene, problem: Problem): string {
  const { clause, lead } =
    problem.kind === 'power' ? phrasePower(problem) : describeProblem(scene, problem);
  return `Also, ${clause ?? lead}.`;
}
