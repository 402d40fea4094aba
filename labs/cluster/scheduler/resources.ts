import { requestsOf, milliValueOf, type Pod, type Resources } from '../api/index.ts';

export { requestsOf, milliValueOf, type Resources };

/**
 * The requests that scoring assumes for a container that sets none, in thousandths of a unit.
 *
 * Source: pkg/scheduler/util/pod_resources.go `DefaultMilliCPURequest`, `DefaultMemoryRequest`
 */
export const defaultScoringRequests: Readonly<Record<string, number>> = {
  cpu: 100,
  memory: 200 * 1_048_576 * 1_000,
};

/** A pod's request for scoring: each container without one counts with the default. */
export function scoringRequestOf(pod: Pod, resource: string): number {
  const { containers, initContainers = [] } = pod.spec;
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  const unset = [...containers, ...sidecars].filter(({ resources }) => {
    return resources?.requests?.[resource] === undefined;
  });
  return (
    (requestsOf(pod).get(resource) ?? 0) + unset.length * (defaultScoringRequests[resource] ?? 0)
  );
}
