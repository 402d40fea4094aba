/*
 * A chart may name its namespace on some objects only. `helm install -n` puts them all together,
 * but a drill puts the rest in `default`, where an autoscaler or a budget would have no effect.
 */
import type { Deployment, KubeObject, PodDisruptionBudget } from '../../cluster/api/index.ts';
import { listMissingTargets } from './autoscalers.ts';
import { printable } from './documents.ts';
import { nameOf, WORKLOAD_KINDS, type Inventory } from './inventory.ts';
import { selects } from './pod-rules.ts';

export function explainMixedNamespaces(
  workload: KubeObject,
  inventory: Inventory,
): string | undefined {
  const { kind, name, namespace } = nameOf(workload);
  const mayBeSame = (other: string): boolean => (other === 'default') !== (namespace === 'default');
  const target = listMissingTargets(inventory).find(
    (one) => one.kind === kind && one.name === name && mayBeSame(one.namespace),
  );
  const budget = inventory.list('PodDisruptionBudget').find(({ object }) => {
    const own = nameOf(object).namespace;
    if (!mayBeSame(own) || !covers(object, workload)) return false;
    return !inventory
      .list(...WORKLOAD_KINDS)
      .some((one) => nameOf(one.object).namespace === own && covers(object, one.object));
  });
  const other = target ?? (budget && nameOf(budget.object));
  if (other === undefined) return undefined;
  return (
    `${target ? 'An autoscaler' : 'A PodDisruptionBudget'} in namespace ` +
    `\`${printable(other.namespace)}\` seems to be meant for it. Set the same \`namespace\` on ` +
    'both, because the drill puts an object without one in `default`.'
  );
}

function covers(budget: KubeObject, workload: KubeObject): boolean {
  const pod = (workload as Partial<Deployment>).spec?.template ?? workload;
  return selects((budget as PodDisruptionBudget).spec?.selector, pod.metadata?.labels);
}
