/* The steps that stop one component at a time: an etcd member, and then an API server. */
import type { Scene } from '../../observers/scene-shape.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import {
  countInRotation,
  countPoweredOff,
  countServing,
  findLoss,
  findObject,
  inspectedThenReached,
  staticPods,
  withManifestHint,
} from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET_NODES, GET_PODS, ran, readKubeSystem, wasRun } from '../kit/checks/programs.ts';

/** These steps give their own advice about the control plane. */
export const breaks = /^cp-\d/;
export const KUBECTL = /kubectl (?!config|completion|version)\w/;
export const ETCD_HEALTH = /etcdctl (endpoint (health|status)|member list)/;

export const look: Checklist = {
  tasks: [
    ranOnce((one) => ran(one, GET_NODES)),
    ranOnce(
      (one) => ran(one, GET_PODS) && readKubeSystem(one),
      (view) =>
        wasRun(view, GET_PODS) ? 'That wasn’t `kube-system`. Choose it with `-n`.' : undefined,
    ),
  ],
};

export const member: Checklist = {
  breaks,
  tasks: [
    setUp(checkMemberStopped),
    {
      ...ranOnce(
        (one) => isListedWithoutMember(one) && /cp-\d +NotReady|Unknown/.test(one.output),
        (view) => (view.programs.some(isListedWithoutMember) ? adviseEarly(view) : undefined),
      ),
      isWaiting: (_, view) => !hasUnknownNode(view),
    },
  ],
  formerGoal: (view) =>
    inspectedThenReached(
      view,
      isListedWithoutMember,
      (at) => isOneMemberDown(at) && countServing(at, 'etcd') === 2 && countInRotation(at) === 2,
    ),
};

export const memberBack: Checklist = {
  breaks,
  tasks: [
    setUp((view) => {
      if (findMemberLost(view) === -1) return 'No member has been stopped yet.';
      return countStopped(view.scene, 'etcd') > 0 ? '' : undefined;
    }),
    { check: (view) => checkRecovered(view, findMemberLost(view)), isWaiting: isRecovering },
  ],
};

export const server: Checklist = {
  breaks,
  tasks: [
    setUp(checkServerStopped),
    ranOnce(
      (one) => isEtcdChecked(one) && /--cluster|member list|,/.test(one.command),
      ({ programs }) => (programs.some(isEtcdChecked) ? 'Ask all three, with `--cluster`.' : ''),
    ),
    ranOnce((one) => ran(one, KUBECTL) && isOneServerStopped(one.scene)),
  ],
  formerGoal: ({ programs }) =>
    programs.some((one) => ran(one, GET_NODES) && isOneServerStopped(one.scene)),
};

/** Counts a static pod's instances that the reader has stopped, even if still shutting down. */
export function countStopped(scene: Scene, name: string): number {
  return staticPods(scene, name).filter((pod) => !pod.hasManifest || pod.isFrozen).length;
}

/** Whether the reader has undone every failure, and the control plane only needs time. */
export function isRecovering(scene: Scene): boolean {
  const stopped = countStopped(scene, 'etcd') + countStopped(scene, 'kube-apiserver');
  return countPoweredOff(scene) + stopped === 0 && findLoss(scene) !== undefined;
}

/**
 * The reader must list the nodes after undoing the failure, and the control plane must recover.
 * `lost` is the index of the first program that ended during the failure.
 */
export function checkRecovered(view: LabView, lost: number): string | undefined {
  const isLook = (program: ProgramRun, at: number): boolean =>
    at >= lost &&
    ran(program, GET_NODES) &&
    countPoweredOff(program.scene) + countStopped(program.scene, 'etcd') === 0;
  return lost !== -1 && inspectedThenReached(view, isLook, (at) => findLoss(at) === undefined)
    ? undefined
    : (findLoss(view.scene) ?? 'Everything has recovered. List the nodes.');
}

function isOneMemberDown(at: Scene): boolean {
  const isDown = countStopped(at, 'etcd') === 1 || countServing(at, 'etcd') === 2;
  return isDown && countPoweredOff(at) === 0;
}

function isListedWithoutMember(program: ProgramRun): boolean {
  return ran(program, GET_NODES) && isOneMemberDown(program.scene);
}

function checkMemberStopped({ scene }: LabView): string | undefined {
  if (isOneMemberDown(scene)) return undefined;
  if (countPoweredOff(scene) > 0) return 'This step needs all three control-plane nodes on.';
  return countStopped(scene, 'etcd') > 1 ? 'Leave two members running.' : '';
}

function hasUnknownNode(view: LabView): boolean {
  return [1, 2, 3].some((at) =>
    JSON.stringify(findObject(view, `/registry/minions/cp-${at}`)?.status ?? '').includes(
      'Unknown',
    ),
  );
}

function adviseEarly(view: LabView): string {
  return hasUnknownNode(view) ? 'List them again.' : 'That was too soon. Give it a minute.';
}

/** Ignores a member that went down because its node was powered off. Later steps cover that. */
function findMemberLost({ programs }: LabView): number {
  const isShort = (program?: ProgramRun): boolean =>
    program !== undefined && countServing(program.scene, 'etcd') < 3;
  return programs.findIndex(
    (one, at) => isShort(one) && !isShort(programs[at - 1]) && countPoweredOff(one.scene) === 0,
  );
}

/** An API server also exits when it loses its etcd member, which doesn't count as stopping it. */
function isOneServerStopped(at: Scene): boolean {
  return countServing(at, 'etcd') === 3 && countStopped(at, 'kube-apiserver') === 1;
}

function isEtcdChecked(program: ProgramRun): boolean {
  return ran(program, ETCD_HEALTH) && isOneServerStopped(program.scene);
}

function checkServerStopped({ scene }: LabView): string | undefined {
  if (isOneServerStopped(scene)) return undefined;
  if (countServing(scene, 'etcd') < 3) {
    return withManifestHint('This step needs all three etcd members running.', scene, 'etcd');
  }
  return countStopped(scene, 'kube-apiserver') > 1 ? 'Leave two API servers running.' : '';
}
