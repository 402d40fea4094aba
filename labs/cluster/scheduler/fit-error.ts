import type { FilterFailure } from './plugin.ts';

/**
 * Summarizes why a pod is unschedulable, for example:
 *
 *     0/3 nodes are available: 1 node(s) were unschedulable, 2 Insufficient cpu.
 *
 * Source: pkg/scheduler/framework/types.go `FitError`
 */
export function formatFitError(
  nodes: number,
  refusals: ReadonlyMap<string, FilterFailure>,
): string {
  const counts = new Map<string, number>();
  for (const { reasons } of refusals.values()) {
    for (const reason of reasons) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  const texts = [...counts].map(([reason, count]) => `${count} ${reason}`).sort();
  return `0/${nodes} nodes are available: ${texts.join(', ')}.`;
}
