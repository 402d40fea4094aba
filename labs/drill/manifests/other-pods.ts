/* Finds the workloads whose results depend on pods that the drill doesn't run. */
import type { PodDisruptionBudget, StatefulSet } from '../../cluster/api/index.ts';
import type { Entry, Inventory } from './inventory.ts';
import {
  appliesTo,
  explainDependence,
  GENERATED_LABEL,
  rulesOf,
  selects,
  type Pods,
} from './pod-rules.ts';
import type { Workload } from './workload.ts';

export const NOT_RUN =
  'which the drill didn’t run. Replace that with a Deployment that it can run, or leave it out.';

export function explainOtherPods(
  workload: Workload,
  all: readonly Workload[],
  inventory: Inventory,
): string | undefined {
  return (
    findAbsentNeighbor(workload, inventory) ??
    findEmptyRule(workload, [...all, ...inventory.idle]) ??
    findOverlap(workload, all)
  );
}

function findAbsentNeighbor(workload: Workload, inventory: Inventory): string | undefined {
  const budgets = inventory
    .list('PodDisruptionBudget')
    .filter((budget) => covers(budget, workload));
  for (const other of inventory.absent) {
    const sharesBudget = budgets.some(
      (one) => covers(one, other) && inventory.accepts(one, one.object),
    );
    const link =
      explainDependence(workload, other) ??
      (sharesBudget ? `It shares a PodDisruptionBudget with ${other.what}` : undefined);
    if (link === undefined) continue;
    return `${link}, ${NOT_RUN}`;
  }
  return undefined;
}

function covers({ object }: Entry, { labels, namespace }: Pods): boolean {
  const { metadata, spec } = object as PodDisruptionBudget;
  return metadata.namespace === namespace && selects(spec?.selector, labels);
}

function findEmptyRule(workload: Workload, known: readonly Pods[]): string | undefined {
  const empty = rulesOf(workload.pod).find(
    (rule) =>
      // A preference can't change what happens to a single replica.
      (rule.isRequired || workload.replicas > 1) &&
      rule.term.labelSelector !== undefined &&
      !GENERATED_LABEL.test(JSON.stringify(rule.term.labelSelector)) &&
      !known.some((other) => appliesTo(rule, workload, other)),
  );
  if (empty === undefined) return undefined;
  return (
    `Its ${empty.name} selects none of the simulated pods. Correct its \`labelSelector\`, or ` +
    'add the workload that it refers to.'
  );
}

/** By default, upstream spreads a StatefulSet by its selector, and the lab by all of its labels. */
function findOverlap(workload: Workload, all: readonly Workload[]): string | undefined {
  const { labels, namespace, object, pod, replicas } = workload;
  if (object.kind !== 'StatefulSet' || replicas < 2 || pod.topologySpreadConstraints)
    return undefined;
  const other = all.find(
    (one) =>
      one.namespace === namespace &&
      selects((object as StatefulSet).spec.selector, one.labels) &&
      !selects({ matchLabels: labels }, one.labels),
  );
  if (other === undefined) return undefined;
  return (
    `Its \`selector\` also matches the pods of ${other.what}, which can skew the scheduler’s ` +
    'default spreading. Give it topology spread constraints that select only its own pods.'
  );
}
