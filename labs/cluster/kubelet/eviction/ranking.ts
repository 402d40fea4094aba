import { requestsOf, milliValueOf, type Pod } from '../../api/index.ts';
import { formatBytes } from '../node-resources.ts';
import { bytesOf, type Observations, type Resource, type Threshold } from './thresholds.ts';

/** How much a pod uses of the resource that the node is low on, in bytes. */
export interface PodUsage {
  readonly pod: Pod;
  /** Undefined for a pod with nothing running. */
  readonly total: number | undefined;
  readonly containers: ReadonlyMap<string, number>;
}

/**
 * Sorts pods into eviction order. Pods that use more than they requested come first, along with
 * pods that have no usage statistics. Ties are broken by lower priority, and then by the larger
 * excess over the request. QoS class plays no part.
 *
 * Source: pkg/kubelet/eviction/helpers.go `rankMemoryPressure`, `rankDiskPressureFunc`
 */
export function rankPods<T extends PodUsage>(usages: readonly T[], resource: Resource): T[] {
  const excess = ({ pod, total = 0 }: T): number =>
    total - (requestsOf(pod).get(resource) ?? 0) / 1_000;
  const group = (usage: T): number => {
    if (usage.total === undefined) return 0;
    return excess(usage) > 0 ? 1 : 2;
  };
  const priority = ({ pod }: T): number => pod.spec.priority ?? 0;
  return usages.toSorted(
    (a, b) => group(a) - group(b) || priority(a) - priority(b) || excess(b) - excess(a),
  );
}

/**
 * Matches upstream's text exactly, even its trailing spaces. Source: helpers.go `evictionMessage`
 */
export function formatEvictionMessage(
  { containers, pod }: PodUsage,
  { resource, value }: Threshold,
  observations: Observations,
): string {
  const { available, capacity } = observations[resource];
  const quantity = value.endsWith('%') ? formatBytes(bytesOf(value, capacity)) : value;
  const offenders = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].map((spec) => {
    const request = spec.resources?.requests?.[resource] ?? '0';
    const used = containers.get(spec.name) ?? 0;
    if (used * 1_000 <= milliValueOf(request)) return '';
    const amounts = `was using ${formatBytes(used)}, request is ${request}`;
    return `Container ${spec.name} ${amounts}, has larger consumption of ${resource}. `;
  });
  return (
    `The node was low on resource: ${resource}. ` +
    `Threshold quantity: ${quantity}, available: ${formatBytes(available)}. ${offenders.join('')}`
  );
}
