import { tolerates, type Taint, type Toleration } from '../../api/index.ts';

/**
 * How long a pod tolerates the taints: 0 if it must be evicted now, or undefined for no limit.
 *
 * Source: taint_eviction.go `processPodOnNode`, `getMinTolerationTime`
 */
export function secondsTolerated(
  taints: readonly Taint[],
  tolerations: readonly Toleration[],
): number | undefined {
  let least: number | undefined;
  for (const taint of taints) {
    // Only the first matching toleration counts, even if a later one is shorter.
    const toleration = tolerations.find((one) => tolerates(one, taint));
    if (!toleration) return 0;
    const { tolerationSeconds } = toleration;
    if (tolerationSeconds !== undefined)
      least = Math.min(least ?? Infinity, Math.max(0, tolerationSeconds));
  }
  return least;
}
