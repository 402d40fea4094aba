/**
 * The lab in which the reader writes a scheduler. Each step has a workload in
 * files/scheduler-tests/, and its check looks only at where those pods ended up. The program
 * may therefore run in the lab, in a WebContainer or on the reader's computer.
 */
import type { Node } from '../../cluster/api/index.ts';
import { stackedTopology, withFiles } from '../../topology/spec.ts';
import { findPod } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import { exists, optional } from '../kit/checklists/tasks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { ensure, type Start } from '../kit/starts/starts.ts';
import { exerciseFiles } from './exercise.ts';
import { listNodes } from './placement.ts';
import { bind, byHand, filter, findUnfitWorker, score, TAINT } from './stages.ts';
import { words } from './steps.ts';
import { checkYourTurn } from './your-turn.ts';

const usualNodes: readonly Start[] = [
  ensure(
    (view) => !listNodes(view).some(({ spec }) => spec?.unschedulable),
    'kubectl uncordon cp-1 worker-1 worker-2 worker-3',
  ),
  ensure(
    (view) => listNodes(view).some(({ spec }) => spec?.taints?.some(({ key }) => key === TAINT)),
    `kubectl taint node cp-1 ${TAINT}:NoSchedule`,
  ),
  // A kubelet rejects even bound pods for five minutes after its disk was full, so wait for that.
  ensure(
    (view) => !listNodes(view).some(hasDiskPressure),
    'kubectl wait --for=condition=DiskPressure=False nodes --all --timeout=6m',
  ),
  ensure((view) => findUnfitWorker(view) === undefined, 'sleep 20'),
];

export const lesson: Lesson = {
  words,
  seed: 'write-scheduler-1',
  topology: withFiles(stackedTopology(1, 3), exerciseFiles),
  ...checklists(words, {
    'by-hand': byHand,
    bind,
    filter,
    score,
    'your-turn': {
      tasks: [optional(exists('/registry/jobs/default/batch')), { check: checkYourTurn }],
    },
  }),
  starts: {
    'by-hand': [ensure((view) => !findPod(view, 'hello'), 'kubectl delete pod hello --now')],
    bind: usualNodes,
    filter: usualNodes,
    score: usualNodes,
    'your-turn': usualNodes,
  },
};

function hasDiskPressure({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'DiskPressure')?.status === 'True';
}
