import type { Job, Pod } from '../../api/index.ts';
import { isActive, isReady, isTerminal } from '../../client/pod-control/index.ts';
import { indexOf, isIndexed, parseIndexes } from './indexes.ts';
import { isTracked, type JobSync } from './sync-state.ts';

export interface PodsByState {
  readonly active: readonly Pod[];
  readonly ready: number;
  readonly terminating: readonly Pod[];
  /** Finished pods that the Job's status doesn't include yet. */
  readonly newSucceeded: readonly Pod[];
  readonly newFailed: readonly Pod[];
  readonly succeeded: number;
  readonly failed: number;
  /** The completed indexes of an Indexed Job. */
  readonly doneIndexes: ReadonlySet<number>;
}

/** Source: job_controller.go `syncJob`, `getNewFinishedPods` */
export function groupPodsByState(work: JobSync, job: Job, pods: readonly Pod[]): PodsByState {
  const { completions = 0 } = job.spec;
  const { completedIndexes = '', failed = 0, succeeded = 0, uncountedTerminatedPods } = job.status!;
  const uncounted = uncountedTerminatedPods ?? {};
  const active = pods.filter(isActive);
  const isNew = (pod: Pod, known: readonly string[] = []): boolean => {
    const { uid = '' } = pod.metadata;
    const isValid = !isIndexed(job) || indexOf(pod, job) !== undefined;
    return isValid && isTracked(pod) && !known.includes(uid) && !work.lifted.has(work.key, uid);
  };
  const newSucceeded = pods.filter((pod) => {
    return pod.status?.phase === 'Succeeded' && isNew(pod, uncounted.succeeded);
  });
  const newFailed = pods.filter((pod) => hasFailed(pod, job) && isNew(pod, uncounted.failed));
  const newIndexes = newSucceeded.flatMap((pod) => indexOf(pod, job) ?? []);
  const doneIndexes = new Set([...parseIndexes(completedIndexes, completions), ...newIndexes]);
  return {
    active,
    ready: active.filter(isReady).length,
    terminating: pods.filter((pod) => pod.metadata.deletionTimestamp && !isTerminal(pod)),
    newSucceeded,
    newFailed,
    succeeded: isIndexed(job)
      ? doneIndexes.size
      : succeeded + newSucceeded.length + (uncounted.succeeded?.length ?? 0),
    failed: failed + newFailed.length + (uncounted.failed?.length ?? 0),
    doneIndexes,
  };
}

/**
 * A terminating pod counts as failed, because its node may never report the result. With
 * `podReplacementPolicy: Failed`, only the Failed phase counts.
 *
 * Source: job_controller.go `isPodFailed`
 */
export function hasFailed({ metadata, status }: Pod, { spec }: Job): boolean {
  if (status?.phase === 'Failed') return true;
  if (spec.podReplacementPolicy === 'Failed') return false;
  return metadata.deletionTimestamp !== undefined && status?.phase !== 'Succeeded';
}
