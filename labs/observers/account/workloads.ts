/* Questions about a scene's pods and workloads. */
import type { Scene } from '../scene-shape.ts';
import type { PodState, WorkloadState } from '../state/state-shape.ts';

export function isLive({ isFinished, isOrphan, status }: PodState): boolean {
  return !isFinished && !isOrphan && status !== 'Terminating';
}

/** Whether a pod should be running, and has no controller that would replace it. */
export function isBarePod({ owner, isOrphan, isFinished }: PodState): boolean {
  return !owner && !isOrphan && !isFinished;
}

export function hasReplicas({ custom, desired, kind }: WorkloadState): boolean {
  return desired !== undefined && !custom && !kind.endsWith('Job');
}

export function replicasOf(
  { cluster }: Scene,
  { kind, name, namespace }: WorkloadState,
): PodState[] {
  return cluster!.pods.filter(
    (pod) =>
      pod.owner?.name === name &&
      pod.owner.kind === kind &&
      pod.namespace === namespace &&
      isLive(pod),
  );
}

/** The workload of the app that has the strip. */
export function appWorkload({ cluster, health }: Scene): WorkloadState | undefined {
  const all = cluster?.workloads.filter(
    (workload) => hasReplicas(workload) && workload.namespace !== 'kube-system',
  );
  return health ? all?.find(({ name }) => name === health.app?.name) : all?.[0];
}

/** The name of each pod's workload, or its own if it has none. */
export function appsOf(pods: readonly PodState[]): string[] {
  return pods.map(({ name, owner }) => owner?.name ?? name);
}
