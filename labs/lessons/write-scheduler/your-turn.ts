/*
 * The task: run a Job that needs twice the cluster's CPU. The kubelet fails a pod that doesn't fit,
 * so the Job only completes if the scheduler adds up requests and retries the pods that wait.
 */
import type { Job, Pod } from '../../cluster/api/index.ts';
import { livePods, readObject } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { explain, wasEditedSince, wasRestartedDuring } from './leftovers.ts';
import { findMisplaced, findUnscheduled, type Finding } from './placement.ts';

export const START_JOB = 'kubectl replace --force -f scheduler-tests/batch.yaml';
const PODS = 12;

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
  if (finding) return explain(view, finding, START_JOB);
  const unfinished = describeProgress(view, pods, job.status?.succeeded ?? 0);
  if (unfinished !== undefined) return unfinished;
  // A restarted scheduler lists the pending pods again, which would hide a missing retry.
  const cause = wasEditedSince(view, pods) ? 'a save' : wasRestartedDuring(view, pods) && 'you';
  if (!cause) return undefined;
  return `The Job finished, but ${cause} restarted your scheduler partway. Run \`${START_JOB}\`.`;
}

/** Half the pods have to wait, so a pod without a node is a fault only while none is active. */
function describeProgress(
  view: LabView,
  pods: readonly Pod[],
  succeeded: number,
): string | undefined {
  const bound = pods.filter(({ spec }) => spec.nodeName);
  const problem = findUnscheduled(view, bound.length > 0 ? bound : pods);
  if (problem !== undefined || succeeded >= PODS) return problem;
  const progress = `${succeeded} of ${PODS} pods have completed.`;
  if (bound.length === pods.length) return progress;
  return bound.some(({ status }) => status?.phase !== 'Succeeded')
    ? `${progress} Your scheduler has bound ${bound.length} so far.`
    : `${progress} Pods that didn’t fit at first need another try when there’s room.`;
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
