/* The first three steps: a pod with a scheduler, a pod without one, and a pod that needs none. */
import type { Scene } from '../../observers/scene-shape.ts';
import { findPod } from '../kit/checks/api-objects.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import { podsNamed } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET_PODS, kubectlOn, ran } from '../kit/checks/programs.ts';
import { CREATE, DESCRIBE, findWritten } from './programs.ts';

/** Captures the node name. */
const NODE_NAME = /\bnodeName\W+([\w.-]+)/;
const DESCRIBE_PODS = kubectlOn('describe', 'po|pods?');
const NEEDS_STOP = 'This step needs the scheduler stopped. Move its manifest out on `cp-1`.';

export const isGone = (scene: Scene): boolean => podsNamed(scene, 'kube-scheduler').length === 0;

export function hasNode(view: LabView, pod: string): boolean {
  return Boolean(findPod(view, pod)?.spec.nodeName);
}

export const cycle: Checklist = {
  tasks: [
    setUp((view) => (hasNode(view, 'first') ? undefined : '')),
    ranOnce((one) => ran(one, DESCRIBE) && one.output.includes('assigned default/first to')),
  ],
};

export const nobodyLooks: Checklist = {
  breaks: /kube-scheduler/,
  tasks: [setUp(checkStopped), setUp(checkCreatedAlone), { check: checkDescribed }],
};

export const byHand: Checklist = {
  breaks: /kube-scheduler/,
  tasks: [{ check: checkPlaced }, { check: checkPlacedRuns }],
  formerGoal: (view) =>
    checkPlaced(view) === undefined &&
    findLooks(view).length > 0 &&
    [...findLooks(view), view].some(({ scene }) => isPlacedRunning(view, scene)),
};

function checkStopped({ scene }: LabView): string | undefined {
  if (isGone(scene)) return undefined;
  const isStopping = podsNamed(scene, 'kube-scheduler').some(({ hasManifest }) => !hasManifest);
  return isStopping ? 'It’s shutting down.' : '';
}

/** The programs that ran without a scheduler, from the first one that created a pod. */
function sinceCreatedAlone({ programs }: LabView): ProgramRun[] {
  const alone = programs.filter((program) => isGone(program.scene));
  const created = alone.findIndex((program) => ran(program, CREATE));
  return created === -1 ? [] : alone.slice(created);
}

function adviseScheduled(view: LabView): string | undefined {
  const names = view.programs.flatMap(
    ({ command }) => /^kubectl run (?!first\b)(\w\S*)/.exec(command)?.[1] ?? [],
  );
  if (!isGone(view.scene) || names.length === 0) return undefined;
  if (!names.every((pod) => hasNode(view, pod))) return undefined;
  const how = `\`kubectl delete pod ${names.at(-1)}\``;
  return `The pod already has a node. Remove it with ${how} and create it again.`;
}

function checkCreatedAlone(view: LabView): string | undefined {
  const isCreated = isGone(view.scene) && sinceCreatedAlone(view).length > 0;
  return adviseScheduled(view) ?? (isCreated ? undefined : '');
}

function checkDescribed(view: LabView): string | undefined {
  const isSeen = sinceCreatedAlone(view).some((program) => ran(program, DESCRIBE));
  return adviseScheduled(view) ?? (isSeen ? undefined : '');
}

function findPlaced({ programs }: LabView): number {
  return programs.findLastIndex(
    (program) => ran(program, CREATE) && findWritten(program, NODE_NAME) && isGone(program.scene),
  );
}

function nodeNamedBy(program: ProgramRun): string {
  return NODE_NAME.exec(findWritten(program, NODE_NAME)!)![1]!;
}

function checkPlaced(view: LabView): string | undefined {
  const { programs, scene } = view;
  const placed = programs[findPlaced(view)];
  if (placed === undefined) return isGone(scene) ? '' : NEEDS_STOP;
  const named = nodeNamedBy(placed);
  return scene.machines.some(({ name }) => name === named)
    ? undefined
    : `There is no node named \`${named}\`. Delete the pod, and create it on \`worker-1\`.`;
}

function findLooks(view: LabView): ProgramRun[] {
  const since = view.programs.slice(findPlaced(view));
  return since.filter((one) => ran(one, GET_PODS) || ran(one, DESCRIBE_PODS));
}

function isPlacedRunning(view: LabView, { machines }: Scene): boolean {
  const node = machines.find(({ name }) => name === nodeNamedBy(view.programs[findPlaced(view)]!));
  return node?.userPods?.some(({ name }) => name !== 'first') === true;
}

function checkPlacedRuns(view: LabView): string | undefined {
  const looks = findLooks(view);
  if (looks.some(({ scene }) => isPlacedRunning(view, scene))) return undefined;
  return looks.length > 0 ? 'It has a node, but it wasn’t running yet. Look again.' : '';
}
