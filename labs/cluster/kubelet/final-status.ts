import type { ContainerStatus, PodStatus } from '../api/index.ts';

const UNKNOWN_END = {
  exitCode: 137,
  reason: 'ContainerStatusUnknown',
  message: 'The container could not be located when the pod was terminated',
};

/**
 * The final status of a stopped pod. A container that was due to start but never ran is marked as
 * failed. Containers that were still waiting for an init container stay waiting.
 *
 * Source: pkg/kubelet/status/status_manager.go `TerminatePod`
 */
export function withContainersEnded(status: PodStatus, isInitialized: boolean): PodStatus {
  const { containerStatuses = [], initContainerStatuses: init } = status;
  const reached = Math.max(0, init?.findLastIndex(hasRun) ?? 0);
  return {
    ...status,
    ...(init && { initContainerStatuses: init.map((one, at) => (at > reached ? one : end(one))) }),
    containerStatuses: isInitialized ? containerStatuses.map(end) : containerStatuses,
  };
}

function hasRun({ state, lastState }: ContainerStatus): boolean {
  return state?.waiting === undefined || lastState?.terminated !== undefined;
}

function end(status: ContainerStatus): ContainerStatus {
  return status.state?.terminated ? status : { ...status, state: { terminated: UNKNOWN_END } };
}
