/* The cordon step: create pods while `worker-1` is cordoned, see that none moves, rebalance. */
import type { Scene } from '../../observers/scene-shape.ts';
import { setUp, type Checklist } from '../kit/checklists/index.ts';
import { desiredReplicas, findObject } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { showedPodNodes } from '../kit/checks/pod-nodes.ts';
import { GET_PODS, ran } from '../kit/checks/programs.ts';

const WORKERS = ['worker-1', 'worker-2'];
const REPLICAS = 4;
const CORDON = /kubectl (cordon|drain) .*\bworker-1\b/;
const UNCORDON = /kubectl uncordon /;
const UNCORDON_WORKER_1 = /kubectl uncordon .*\bworker-1\b/;
const RESIZE = /kubectl (create|scale) .*\bsmall\b/;
const ADD_PODS = /kubectl (apply|create|edit|patch|replace|rollout restart|scale) /;

export function isCordoned(view: LabView, node: string): boolean {
  return findObject(view, `/registry/minions/${node}`)?.spec?.['unschedulable'] === true;
}

export const stays: Checklist = {
  tasks: [
    setUp((view) => (isCordoned(view, 'worker-1') ? undefined : adviseCordon(view))),
    setUp(checkGrown),
    setUp(checkStayed),
    { check: checkRebalanced },
  ],
  formerGoal: (view) => checkStayed(view) === undefined,
};

function adviseCordon(view: LabView): string {
  const replicas = desiredReplicas(view, 'small');
  return replicas === undefined ? '' : askForPods(replicas, false);
}

function checkGrown(view: LabView): string | undefined {
  const replicas = desiredReplicas(view, 'small');
  if ((replicas ?? 0) >= REPLICAS && grewWhileCordoned(view.programs)) return undefined;
  if (WORKERS.every((name) => isCordoned(view, name))) {
    return 'Both workers are cordoned, so new pods can’t run. Run `kubectl uncordon worker-2`.';
  }
  return replicas === undefined ? '' : askForPods(replicas, isCordoned(view, 'worker-1'));
}

function checkStayed(view: LabView): string | undefined {
  const { programs } = view;
  const cordoned = WORKERS.filter((name) => isCordoned(view, name));
  const uncordoned = programs.findLastIndex((one) => ran(one, UNCORDON));
  // Rebalancing may scale the Deployment again, so leave out what came after the look.
  const looked = programs.findIndex((one, at) => at > uncordoned && showedPodNodes(one));
  const before = looked === -1 ? programs : programs.slice(0, looked);
  const wasCrowded = hasCrowded({ programs: before }) && grewWhileCordoned(before);
  if (!wasCrowded && checkGrown(view) !== undefined) return '';
  // Seeing that pods don't move proves nothing while a worker is still cordoned.
  if (cordoned.length > 0) {
    const isUntouched = uncordoned === -1 && cordoned.length === 1;
    const how = `\`kubectl uncordon ${cordoned.join(' ')}\``;
    return isUntouched ? '' : `A worker is still cordoned. Now run ${how}.`;
  }
  if (looked !== -1) return undefined;
  return programs.slice(uncordoned).some((one) => ran(one, GET_PODS))
    ? 'That list doesn’t show the pods’ nodes. Add `-o wide`.'
    : 'The node is uncordoned. Check where the pods are.';
}

function checkRebalanced(view: LabView): string | undefined {
  if (!view.programs.some((one) => ran(one, CORDON)) || !hasCrowded(view)) return '';
  return countSmall(view.scene).every((count) => count > 0) ? undefined : '';
}

/** Whether all of `small` has run on one worker. */
function hasCrowded({ programs }: Pick<LabView, 'programs'>): boolean {
  return programs.some(({ scene }) => countSmall(scene).some((count) => count >= REPLICAS));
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

/** True if `small` got its final size, or new pods after that, while `worker-1` was cordoned. */
function grewWhileCordoned(programs: readonly ProgramRun[]): boolean {
  let isClosed = false;
  let hasGrown = false;
  for (const program of programs) {
    if (ran(program, CORDON)) isClosed = true;
    if (isClosed && ran(program, ADD_PODS)) hasGrown = true;
    else if (ran(program, RESIZE)) hasGrown = false;
    if (ran(program, UNCORDON_WORKER_1)) isClosed = false;
  }
  return hasGrown;
}
