/*
 * The task: run a Job that needs twice the cluster's CPU. The kubelet fails a pod that doesn't fit,
 * so the Job only completes if the scheduler adds up requests and retries the pods that wait.
 */
import type { Job, Pod } from '../../cluster/api/index.ts';
import { livePods, readObject } from '../api-objects.ts';
import type { LabView } from '../lesson.ts';
import { explain, wasEditedSince } from './leftovers.ts';
import { findMisplaced, findUnscheduled, type Finding } from './placement.ts';

const PODS = 12;
const RETRY = 'kubectl replace --force -f scheduler-tests/batch.yaml';

export function checkYourTurn(view: LabView): string | undefined {
  const job = readObject<Job>(view, '/registry/jobs/default/batch');
  if (job === undefined) return 'Create the Job in `scheduler-tests/batch.yaml`.';
  const { backoffLimit, completions, parallelism, template } = job.spec;
  const cpu = template.spec.containers[0]?.resources?.requests?.['cpu'];
  if (completions !== PODS || parallelism !== PODS || backoffLimit !== 0 || cpu !== '1') {
    return 'The Job must run 12 one-CPU pods in parallel, with no retries. Restore its manifest.';
  }
  const pods = livePods(view, 'batch-').filter(
    ({ metadata }) => metadata.ownerReferences?.[0]?.uid === job.metadata.uid,
  );
  const hasFailed = (job.status?.failed ?? 0) > 0;
  const failure = hasFailed ? { pods, problem: 'One of the Job’s pods failed.' } : undefined;
  const finding = findRejected(pods) ?? findMisplaced(view, pods) ?? failure;
  if (finding) return explain(view, finding, RETRY);
  const succeeded = job.status?.succeeded ?? 0;
  const progress = `${succeeded} of ${PODS} pods have completed.`;
  if (succeeded > 0 && pods.some(({ spec }) => !spec.nodeName)) {
    return `${progress} Pods that didn’t fit at first need another try when there’s room.`;
  }
  const unfinished = findUnscheduled(view, pods) ?? (succeeded < PODS ? progress : undefined);
  if (unfinished !== undefined || !wasEditedSince(view, pods)) return unfinished;
  // A restarted scheduler lists the pending pods again, which would hide a missing retry.
  return `The Job finished, but a save restarted your scheduler partway. Run \`${RETRY}\`.`;
}

function findRejected(pods: readonly Pod[]): Finding | undefined {
  const pod = pods.find(({ status }) => status?.reason === 'OutOfcpu');
  if (!pod) return undefined;
  return {
    pods: [pod],
    problem: `The kubelet on \`${pod.spec.nodeName}\` rejected a pod with \`OutOfcpu\`.`,
    advice: 'Add up the requests of each node’s pods, including those you’ve just bound.',
  };
}
