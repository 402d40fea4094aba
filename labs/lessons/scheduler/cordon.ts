/* Checks for the step that creates pods while `worker-1` is cordoned, and then rebalances them. */
import type { Scene } from '../../observers/scene-shape.ts';
import { livePods } from '../kit/checks/api-objects.ts';
import { desiredReplicas, findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure } from '../kit/starts/starts.ts';
import {
  deployment,
  miss,
  waiting,
  type Miss,
  type Since,
  type StateCheck,
  type Verdict,
} from '../kit/tasks/index.ts';

const WORKERS = ['worker-1', 'worker-2'];
const REPLICAS = 4;

function isCordoned(view: LabView, node: string): boolean {
  return findObject(view, `/registry/minions/${node}`)?.spec?.['unschedulable'] === true;
}

const isOnWorker1 = (view: LabView): boolean =>
  livePods(view, 'small-').some(({ spec }) => spec.nodeName === 'worker-1');

export const starts = [
  ensure((view) => !isOnWorker1(view), 'kubectl delete deployment small; sleep 5'),
  ensure((view) => !isCordoned(view, 'worker-2'), 'kubectl uncordon worker-2'),
];

function judgeCordon(view: LabView): Verdict {
  const [isFirst, isSecond] = WORKERS.map((name) => isCordoned(view, name));
  if (isSecond) {
    const problem = isFirst
      ? 'Both workers are cordoned, so new pods can’t run'
      : 'You cordoned `worker-2`, not `worker-1`';
    return miss(`${problem}. Run \`kubectl uncordon worker-2\`.`);
  }
  if (isFirst) return 'done';
  if (isCordoned(view, 'cp-1')) return miss('You cordoned `cp-1`, not `worker-1`.');
  const replicas = desiredReplicas(view, 'small');
  if (replicas === undefined || (replicas >= REPLICAS && !isOnWorker1(view))) return undefined;
  return miss(askForPods(replicas, false));
}

export const cordoned: StateCheck = { judge: judgeCordon, holds: judgeCordon };

const small = deployment('small', { image: 'nginx', replicas: REPLICAS });

export const crowded: StateCheck = {
  ...small,
  judge(view, since) {
    const verdict = small.judge(view, since);
    if (verdict !== 'done') return verdict;
    if (isOnWorker1(view)) return miss(askForPods(REPLICAS, true));
    const placed = livePods(view, 'small-').filter(({ spec }) => spec.nodeName);
    return placed.length >= REPLICAS ? 'done' : waiting();
  },
};

/** Seeing that pods don't move proves nothing while a worker is still cordoned. */
export function checkUncordoned(view: LabView, { programs }: Since): string | undefined {
  const left = WORKERS.filter((name) => isCordoned(view, name));
  if (left.length === 0) return undefined;
  const how = `\`kubectl uncordon ${left.join(' ')}\``;
  const hasTried = programs.some(({ command }) => command.startsWith('kubectl '));
  return hasTried ? `A worker is still cordoned. Now run ${how}.` : '';
}

export function checkRebalanced(view: LabView): string | Miss | undefined {
  if (countSmall(view.scene).every((count) => count > 0)) return undefined;
  return isOnWorker1(view) && countSmall(view.scene)[0] === 0 ? waiting() : '';
}

/** The running pods of `small` on each worker. */
function countSmall({ machines }: Scene): number[] {
  return machines
    .filter(({ role }) => role === 'worker')
    .map(({ userPods }) => userPods?.find(({ name }) => name === 'small')?.count ?? 0);
}

function askForPods(replicas: number, isClosed: boolean): string {
  const run = isClosed ? 'Run' : 'Cordon `worker-1`, then run';
  if (replicas < REPLICAS) {
    const scale = `kubectl scale deployment small --replicas=${REPLICAS}`;
    return `\`small\` needs four replicas, and has ${replicas}. ${run} \`${scale}\`.`;
  }
  const problem = '`worker-1` wasn’t cordoned when the `small` pods were created.';
  return `${problem} ${run} \`kubectl rollout restart deployment small\`.`;
}
