import { isJobFinished, jobKind, podKind, type Job, type Pod } from '../../api/index.ts';
import {
  controllerOf,
  ownedBy,
  ReconcileError,
  startReconciler,
  watch,
  type ControllerContext,
} from '../../client/controller/index.ts';
import { objectKey } from '../../client/informer/lister.ts';
import type { Task } from '../../kernel/index.ts';
import { isTracked, JOB_RETRY, untrack } from './sync-state.ts';

/**
 * Removes the tracking finalizer from pods that no running Job will count, so they can be deleted.
 *
 * Source: job_controller.go `syncOrphanPod`
 */
export function startOrphanCleanup(context: ControllerContext): Task<void> {
  return startReconciler(context, {
    name: 'job-controller',
    for: podKind,
    when: ({ object: pod }) =>
      isTracked(pod) && (pod.metadata.deletionTimestamp !== undefined || !controllerOf(pod)),
    watches: [
      watch(jobKind, trackedPods, ({ type, object }) => type === 'delete' || isJobFinished(object)),
    ],
    workers: 5,
    retry: JOB_RETRY,
    reconcile,
  });
}

function trackedPods(job: Job, context: ControllerContext): string[] {
  return ownedBy(context, podKind, job).filter(isTracked).map(objectKey);
}

function* reconcile(pod: Pod, { client, informers }: ControllerContext): Task<void> {
  const owner = controllerOf(pod);
  if (!isTracked(pod) || (owner && owner.kind !== jobKind.kind)) return;
  const job = owner && informers.of(jobKind).lister.get(owner.name, pod.metadata.namespace);
  if (job && job.metadata.uid === owner.uid && !isJobFinished(job)) return;
  const error = yield* untrack(client, pod);
  if (error !== undefined) throw new ReconcileError(error);
}
