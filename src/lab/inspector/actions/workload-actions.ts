import type { PodState, WorkloadState } from '../../../../labs/host/protocol/protocol.ts';
import { kubectl, type Action } from './action.ts';

export function podActions({ name, namespace, isOrphan, status }: PodState): Action[] {
  if (isOrphan) return [];
  const force: Action = {
    label: 'Force delete',
    command: kubectl(`delete pod ${name} --force`, namespace),
    note: 'Removes the pod from the API without waiting for its containers to stop.',
  };
  if (status === 'Terminating') return [{ ...force, isMain: true }];
  // Without --wait=false, a pod on a dead node would block the terminal indefinitely.
  const command = kubectl(`delete pod ${name} --wait=false`, namespace);
  return [{ label: 'Delete pod', command, isMain: true }, force];
}

export function scaleActions(
  { kind, name, namespace, desired }: WorkloadState,
  verb = 'Scale',
): Action[] {
  if (desired === undefined || kind === 'DaemonSet') return [];
  return [...new Set([desired + 1, desired - 1, 0])]
    .filter((replicas) => replicas >= 0 && replicas !== desired)
    .map((replicas) => ({
      label: `${verb} to ${replicas}`,
      command: kubectl(`scale ${kind.toLowerCase()} ${name} --replicas=${replicas}`, namespace),
      isMain: true,
      isRestore: desired === 0,
    }));
}

export function workloadActions(workload: WorkloadState): Action[] {
  const { custom, kind, name } = workload;
  const namespace = workload.namespace || 'default';
  const object = `${kind.toLowerCase()} ${name}`;
  const restart: Action = {
    label: 'Rolling restart',
    command: kubectl(`rollout restart ${object}`, namespace),
    isMain: true,
  };
  const hasRollouts = !custom && ['Deployment', 'DaemonSet', 'StatefulSet'].includes(kind);
  return [
    ...scaleActions(workload),
    ...(hasRollouts ? [restart] : []),
    {
      label: `Delete ${kind}`,
      command: kubectl(`delete ${object}`, namespace),
      isMain: !hasRollouts,
    },
  ];
}
