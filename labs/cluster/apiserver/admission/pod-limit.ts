import {
  deploymentKind,
  jobKind,
  replicaSetKind,
  replicationControllerKind,
  statefulSetKind,
  type CronJob,
  type Deployment,
  type HorizontalPodAutoscaler,
  type Job,
  type KubeObject,
  type ReplicaSet,
} from '../../api/index.ts';
import { controllerOf } from '../../client/controller/ownership.ts';
import { deny, type Admission, type Plugin } from './plugin.ts';
import { formatCount, PODS_MAX } from './storage-limit.ts';

/**
 * Rejects a workload that asks for more pods than a lab can hold. storage-limit.ts would stop the
 * pods too, but only minutes later, and only the controller would see that error.
 *
 * Real Kubernetes has no such plugin.
 */
export const podLimit: Plugin = {
  name: 'LabPodLimit',
  kinds: [
    'Deployment',
    'ReplicaSet',
    'ReplicationController',
    'StatefulSet',
    'Job',
    'CronJob',
    'HorizontalPodAutoscaler',
  ],
  *admit(admission) {
    const { object, old } = admission;
    const { kind } = admission.kind;
    const requested = requestedPods(kind, object);
    const surge = surgePods(kind, object);
    const before = old ? requestedPods(kind, old) + surgePods(kind, old) : 0;
    // Scaling down and deleting must work even in a lab that is over the limit.
    if (requested + surge <= before) return undefined;
    const others = isCountedElsewhere(kind, object) ? 0 : requestedByOthers(admission);
    if (requested + surge + others <= PODS_MAX) return undefined;
    const parts = [`${formatCount(requested)} requested`];
    if (surge > 0) parts.push(`${formatCount(surge)} more during a rollout`);
    if (others > 0) parts.push(`${formatCount(others)} in other workloads`);
    const limit = `lab limit: ${formatCount(PODS_MAX)} pods`;
    // The newlines keep the details visible in the terminal after kubectl's long error prefix.
    return deny(admission, `too many pods:\n${parts.join(', ')}\n(${limit})`);
  },
};

/** Admission runs before validation, so any field may be missing. */
function requestedPods(kind: string, object: KubeObject): number {
  switch (kind) {
    case 'HorizontalPodAutoscaler':
      return (object as HorizontalPodAutoscaler).spec?.minReplicas ?? 1;
    case 'CronJob':
      return parallelPods((object as CronJob).spec?.jobTemplate?.spec);
    case 'Job':
      return isFinished(object as Job) ? 0 : parallelPods((object as Job).spec);
    default:
      return (object as Deployment | ReplicaSet).spec?.replicas ?? 1;
  }
}

function parallelPods(spec: Job['spec'] | undefined): number {
  return spec?.suspend ? 0 : Math.min(spec?.parallelism ?? 1, spec?.completions ?? Infinity);
}

function isFinished(job: Job): boolean {
  return (job.status?.conditions ?? []).some(
    ({ status, type }) => status === 'True' && (type === 'Complete' || type === 'Failed'),
  );
}

function surgePods(kind: string, object: KubeObject): number {
  if (kind !== 'Deployment') return 0;
  const replicas = requestedPods(kind, object);
  const maxSurge = (object as Deployment).spec?.strategy?.rollingUpdate?.maxSurge ?? 0;
  const surge = typeof maxSurge === 'number' ? maxSurge : (replicas * parseInt(maxSurge)) / 100;
  // The new ReplicaSet never grows beyond `replicas`.
  return surge > 0 ? Math.min(Math.ceil(surge), replicas) : 0;
}

/** True if the object's pods are already counted under its owner or its scale target. */
function isCountedElsewhere(kind: string, object: KubeObject): boolean {
  if (kind === 'ReplicaSet') return controllerOf(object)?.kind === 'Deployment';
  return kind === 'HorizontalPodAutoscaler';
}

function requestedByOthers({ kind: own, name, namespace, admissionContext }: Admission): number {
  const workloads = {
    Deployment: admissionContext.listKnown(deploymentKind),
    ReplicaSet: admissionContext.listKnown(replicaSetKind),
    StatefulSet: admissionContext.listKnown(statefulSetKind),
    ReplicationController: admissionContext.listKnown(replicationControllerKind),
    Job: admissionContext.listKnown(jobKind),
  };
  let total = 0;
  for (const [kind, objects] of Object.entries(workloads)) {
    for (const object of objects) {
      const { metadata } = object;
      if (kind === own.kind && metadata.name === name && metadata.namespace === namespace) continue;
      // The count may not be a number, because an object written straight to etcd skips validation.
      if (!isCountedElsewhere(kind, object)) total += Number(requestedPods(kind, object)) || 0;
    }
  }
  return total;
}
