import type { Container, Pod } from './kinds/index.ts';
import { parseQuantity } from './quantity.ts';

/** Quantities by resource name, in thousandths of a unit. */
export type Resources = ReadonlyMap<string, number>;

const known = new WeakMap<Pod, Resources>();

/**
 * Returns a pod's effective requests: the sum of its containers and sidecars, or the peak during
 * initialization if that's higher.
 *
 * Source: component-helpers resource `PodRequests`
 */
export function requestsOf(pod: Pod): Resources {
  const before = known.get(pod);
  if (before) return before;
  const { containers, initContainers = [] } = pod.spec;
  const sum = new Map<string, number>();
  for (const container of containers) addTo(sum, container);
  const sidecars = new Map<string, number>();
  const largest = new Map<string, number>();
  for (const container of initContainers) {
    if (container.restartPolicy === 'Always') {
      addTo(sum, container);
      addTo(sidecars, container);
      continue;
    }
    const now = new Map(sidecars);
    addTo(now, container);
    for (const [name, amount] of now) largest.set(name, Math.max(amount, largest.get(name) ?? 0));
  }
  for (const [name, amount] of largest) sum.set(name, Math.max(amount, sum.get(name) ?? 0));
  known.set(pod, sum);
  return sum;
}

function addTo(sum: Map<string, number>, { resources }: Container): void {
  for (const [name, amount] of Object.entries(resources?.requests ?? {})) {
    sum.set(name, (sum.get(name) ?? 0) + milliValueOf(amount));
  }
}

export function milliValueOf(amount: string | number): number {
  return Number(parseQuantity(amount) ?? 0n);
}
