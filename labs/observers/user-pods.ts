import type { Machine } from '../cluster/machine/index.ts';
import { generationOf } from '../topology/generations.ts';
import type { TopologySpec } from '../topology/spec.ts';
import type { UserPodsSnapshot } from './scene-shape.ts';

/** The characters of generated names: `alphanums` in apimachinery's pkg/util/rand. */
const LETTER = '[bcdfghjklmnpqrstvwxz2456789]';

/** Matches a pod name's random suffix, and the Deployment's template hash if there is one. */
const GENERATED_SUFFIX = new RegExp(`(?:-${LETTER}{6,10})?-${LETTER}{5}$`);

/**
 * Counts the pods that have their own network namespace, grouped by workload name. That excludes
 * the cluster's own components, which use the host network. CoreDNS doesn't, so it's left out by
 * name where every cluster has it. Checks written for earlier generations may expect to find it.
 */
export function userPodsOn(
  { netns, processes }: Machine,
  topology: TopologySpec,
): UserPodsSnapshot[] {
  const inPods = [...processes.values()].filter((process) => process.netns !== netns);
  const pods = new Set(inPods.map(({ env }) => env['HOSTNAME'] ?? ''));
  const counts = new Map<string, number>();
  for (const pod of pods) {
    const name = pod.replace(GENERATED_SUFFIX, '');
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  for (const addon of generationOf(topology).addons) counts.delete(addon);
  return [...counts].map(([name, count]) => ({ name, count }));
}
