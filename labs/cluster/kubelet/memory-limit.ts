import { milliValueOf, type Container as ContainerSpec, type Pod } from '../api/index.ts';
import { longRunningContainers } from './probes/index.ts';

/** The limit in bytes, or Infinity if it's unset or 0. */
export function memoryLimitOf({ resources }: ContainerSpec): number {
  return Math.ceil(milliValueOf(resources?.limits?.['memory'] ?? 0) / 1_000) || Infinity;
}

/**
 * The pod's overall limit, which is finite only if every container has a limit.
 *
 * Source: pkg/kubelet/cm/helpers_linux.go `ResourceConfigForPod`
 */
export function podMemoryLimitOf(pod: Pod): number {
  const together = longRunningContainers(pod).reduce((sum, one) => sum + memoryLimitOf(one), 0);
  return Math.max(together, ...(pod.spec.initContainers ?? []).map(memoryLimitOf));
}
