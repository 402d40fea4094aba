import type { Machine } from '../cluster/machine/index.ts';
import type { SeenUserPods } from './scene-shape.ts';

/** The characters of generated names: `alphanums` in apimachinery's pkg/util/rand. */
const LETTER = '[bcdfghjklmnpqrstvwxz2456789]';

/** Matches a pod name's random suffix, and the Deployment's template hash if there is one. */
const MADE_UP = new RegExp(`(?:-${LETTER}{6,10})?-${LETTER}{5}$`);

/**
 * Counts the pods that have their own network namespace, grouped by workload name. That excludes
 * the cluster's own components, which use the host network.
 */
export function userPodsOn({ netns, processes }: Machine): SeenUserPods[] {
  const inPods = [...processes.values()].filter((process) => process.netns !== netns);
  const pods = new Set(inPods.map(({ env }) => env['HOSTNAME'] ?? ''));
  const counts = new Map<string, number>();
  for (const pod of pods) {
    const name = pod.replace(MADE_UP, '');
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return [...counts].map(([name, count]) => ({ name, count }));
}
