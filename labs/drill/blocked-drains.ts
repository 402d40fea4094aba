/* Finds the PodDisruptionBudgets that keep pods on a node, and says what would unblock each. */
import { isBudgetOf, type Pod, type PodDisruptionBudget } from '../cluster/api/index.ts';
import { count, formatList } from '../designer/phrases.ts';
import type { BlockedDrain } from '../designer/results.ts';
import { objectsAt } from '../observers/objects.ts';
import type { DrillCluster } from './drill-cluster.ts';

export function findBlocks(lab: DrillCluster, node: string): BlockedDrain[] {
  const list = <T>(resource: string): T[] =>
    objectsAt(lab.cluster, `/registry/${resource}/`) as T[];
  const budgets = list<PodDisruptionBudget>('poddisruptionbudgets');
  const { availability = [] } = lab.readState();
  const blocks = new Map<string, BlockedDrain>();
  for (const pod of list<Pod>('pods')) {
    const { namespace, ownerReferences: [owner] = [] } = pod.metadata;
    if (pod.spec.nodeName !== node || owner?.kind === 'DaemonSet') continue;
    const matching = budgets.filter((budget) => isBudgetOf(budget, pod));
    if (matching.length === 0) continue;
    const { name } = matching[0]!.metadata;
    const { waitingFor } =
      availability.find((one) => one.namespace === namespace && one.budget?.name === name) ?? {};
    const budget = `${namespace}/${name}`;
    blocks.set(budget, {
      node,
      budget,
      ...explainBlock(matching, owner !== undefined, waitingFor),
    });
  }
  return [...blocks.values()];
}

/** @param budgets all that select the pod */
export function explainBlock(
  budgets: readonly PodDisruptionBudget[],
  hasController: boolean,
  waitingFor?: string,
): Pick<BlockedDrain, 'advice' | 'why'> {
  if (budgets.length > 1) {
    const names = formatList(budgets.map(({ metadata }) => `\`${metadata.name}\``));
    const why = `${names} select the same pod, so the API refuses to evict it.`;
    return { why, advice: 'Keep only one of them.' };
  }
  if (!hasController) {
    const advice = 'Run it as a Deployment with two replicas.';
    return { why: 'It selects a pod that has no controller to replace it.', advice };
  }
  const { spec, status } = budgets[0]!;
  const { currentHealthy = 0, desiredHealthy = 0, expectedPods = 0 } = status ?? {};
  const ready = `${currentHealthy} ${currentHealthy === 1 ? 'is' : 'are'} ready`;
  const why = `It requires ${count(desiredHealthy, 'ready replica')}, and ${ready}.`;
  if (desiredHealthy < expectedPods) {
    const missing = `Another can’t start${waitingFor ? ` (${waitingFor})` : ''}.`;
    return { why: `${why} ${missing}`, advice: 'Add a node that the missing replica can run on.' };
  }
  if (expectedPods === 1) {
    const advice =
      'Run more replicas, and allow one eviction. With a single replica, relaxing the budget ' +
      'lets every drain take it down.';
    return { why, advice };
  }
  const relax = 'change it to `maxUnavailable: 1`.';
  const isFixedNumber = typeof spec?.minAvailable === 'number';
  return {
    why,
    advice: isFixedNumber
      ? `Run more replicas than that, or ${relax}`
      : `To allow one eviction at a time, ${relax}`,
  };
}
