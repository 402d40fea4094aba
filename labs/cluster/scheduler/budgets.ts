import { asSelector, isBudgetOf, type Pod, type PodDisruptionBudget } from '../api/index.ts';

/**
 * The pods that would violate a PodDisruptionBudget if all were deleted in the given order. A
 * budget with an empty selector matches no pods here.
 *
 * Source: defaultpreemption `filterPodsWithPDBViolation`
 */
export function findBudgetViolators(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
): ReadonlySet<Pod> {
  const withSelector = budgets.filter(({ spec }) => asSelector(spec?.selector ?? {}).length > 0);
  const allowed = new Map(withSelector.map((one) => [one, one.status?.disruptionsAllowed ?? 0]));
  const violators = new Set<Pod>();
  for (const pod of pods) {
    for (const [budget, left] of allowed) {
      const isGranted = budget.status?.disruptedPods?.[pod.metadata.name ?? ''] !== undefined;
      if (isGranted || !isBudgetOf(budget, pod)) continue;
      allowed.set(budget, left - 1);
      if (left <= 0) violators.add(pod);
    }
  }
  return violators;
}
