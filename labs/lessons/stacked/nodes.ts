/* The steps that power off whole control-plane nodes, bring them back and replace one. */
import type { Scene, UnitSnapshot } from '../../observers/scene-shape.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import {
  controlPlane,
  countInRotation,
  countPoweredOff,
  countServing,
  findLoss,
  staticPods,
  withManifestHint,
} from '../kit/checks/checks.ts';
import type { Check, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  failed,
  GET_NODES,
  matches,
  ran,
  requested,
  visitedWorkers,
} from '../kit/checks/programs.ts';
import {
  breaks,
  checkRecovered,
  countStopped,
  ETCD_HEALTH,
  isRecovering,
  KUBECTL,
} from './components.ts';

const MEMBER_ADD = /etcdctl member add /;
const WRITE = /^(POST|PUT|PATCH|DELETE) (?!.*reviews)/;

const isOff = (count: number, { scene }: Pick<LabView, 'scene'>): boolean =>
  countPoweredOff(scene) === count;
const hasAllServers = (scene: Scene): boolean => countStopped(scene, 'kube-apiserver') === 0;
const isOnlyOneOff = (program: ProgramRun): boolean =>
  isOff(1, program) && hasAllServers(program.scene);

const isRefused = (program: ProgramRun): boolean =>
  isOff(2, program) && failed(program, KUBECTL) && program.addresses.length > 0;
const isEtcdAsked = (program: ProgramRun): boolean =>
  isOff(2, program) && matches(program, ETCD_HEALTH);
const isStopped = ({ name, state }: UnitSnapshot): boolean =>
  name === 'kubelet' && state !== 'active';

const isShuttingDown = (scene: Scene): boolean =>
  controlPlane(scene).some(({ isOn, units }) => isOn && units.some(isStopped));

/** Passes while exactly `count` control-plane nodes are off. */
function whileOff(count: number): Check {
  return ({ scene }) => {
    const off = countPoweredOff(scene);
    if (off === count) return undefined;
    if (isShuttingDown(scene)) return 'If the node is shutting down, wait until it’s off.';
    return off === count - 1 ? '' : `Control-plane nodes off: ${off}. This step needs ${count}.`;
  };
}

export const machine: Checklist = {
  breaks,
  tasks: [
    { check: checkServerBack, isWaiting: hasAllServers },
    setUp(whileOff(1)),
    ranOnce((one) => isOnlyOneOff(one) && requested(one, WRITE), adviseWrite),
  ],
  formerGoal: ({ programs }) => programs.some((one) => ran(one, GET_NODES) && isOnlyOneOff(one)),
};

export const twoMachines: Checklist = {
  breaks,
  tasks: [
    setUp(whileOff(2)),
    ranOnce(
      (one) => isRefused(one) && one.output.includes('EOF'),
      ({ programs }) =>
        programs.some(isRefused) ? 'The load balancer hadn’t noticed yet. Try again.' : '',
    ),
    ranOnce((one) => isOff(2, one) && visitedWorkers(one).length > 0),
    ranOnce(
      (one) =>
        isEtcdAsked(one) && one.output.includes('no leader') && !one.command.includes('table'),
      ({ programs }) =>
        programs.some(isEtcdAsked) ? 'To see the cause, run it exactly as shown.' : '',
    ),
  ],
  formerGoal: ({ programs }) => programs.some((one) => failed(one, GET_NODES) && isOff(2, one)),
};

export const back: Checklist = {
  breaks,
  tasks: [
    {
      check: (view) => {
        if (findTwoOff(view) === -1) return 'Power off two control-plane nodes first.';
        return countPoweredOff(view.scene) < 2 ? undefined : '';
      },
    },
    { check: checkApiBack, isWaiting: (scene) => countInRotation(scene) === 0 },
    { check: (view) => (isOff(0, view) ? findLoss(view.scene) : ''), isWaiting: isRecovering },
  ],
  formerGoal: (view) => checkRecovered(view, findTwoOff(view)) === undefined,
};

export const replace: Checklist = {
  breaks,
  tasks: [
    setUp((view) => findFourthVoter(view) ?? whileOff(1)(view) ?? checkNodeDeleted(view)),
    setUp((view) => findFourthVoter(view) ?? checkMembersListed(view)),
    setUp((view) => findFourthVoter(view) ?? (isOff(1, view) && hasTwo(view) ? undefined : '')),
    { check: checkAdded },
  ],
};

export function countVoters(scene: Scene): number {
  return Math.max(0, ...staticPods(scene, 'etcd').map(({ etcd }) => etcd?.voters.length ?? 0));
}

function checkServerBack({ scene }: LabView): string | undefined {
  const off = countPoweredOff(scene);
  if (hasAllServers(scene)) {
    const isUp =
      off > 1 || isShuttingDown(scene) || countServing(scene, 'kube-apiserver') === 3 - off;
    return isUp ? undefined : 'It’s starting, which can take up to a minute.';
  }
  if (off === 0) return '';
  return withManifestHint('Restart the stopped API server first.', scene, 'kube-apiserver');
}

function adviseWrite({ programs }: LabView): string | undefined {
  const last = programs.findLast((one) => matches(one, KUBECTL) && isOnlyOneOff(one));
  if (last === undefined) return undefined;
  return ran(last, KUBECTL)
    ? 'That only read from the API. Create, change or delete something.'
    : 'If the connection failed or timed out, try again. Failover takes a few seconds.';
}

function findTwoOff({ programs }: LabView): number {
  return programs.findIndex(({ scene }) => countPoweredOff(scene) >= 2);
}

function checkApiBack(view: LabView): string | undefined {
  const since = view.programs.slice(findTwoOff(view));
  if (since.some((one) => ran(one, KUBECTL) && countPoweredOff(one.scene) < 2)) return undefined;
  return countInRotation(view.scene) === 0 ? 'No API server is ready yet.' : 'Try it now.';
}

const findNodeDeleted = ({ programs }: LabView): number =>
  programs.findIndex((one) => requested(one, /^DELETE \/api\/v1\/nodes\/cp-/));

function checkNodeDeleted(view: LabView): string | undefined {
  return findNodeDeleted(view) === -1 ? 'It’s off. Now delete its Node object.' : undefined;
}

function checkMembersListed(view: LabView): string | undefined {
  const deleted = findNodeDeleted(view);
  const isListed = view.programs.slice(deleted).some((one) => ran(one, /etcdctl member list/));
  return deleted !== -1 && isListed ? undefined : '';
}

const hasTwo = ({ scene }: LabView): boolean => countVoters(scene) === 2;

function findFourthVoter({ scene }: LabView): string | undefined {
  if (countVoters(scene) <= 3) return undefined;
  return (
    'etcd now has four members, so it needs three for a quorum. With all three nodes on, ' +
    'remove the new member. Then start again, and remove the failed member first.'
  );
}

/** etcd accepts a new member until it notices the failure, so a successful add proves nothing. */
function checkAdded({ programs }: LabView): string | undefined {
  const isAfterRemoval = (one: ProgramRun): boolean =>
    ran(one, MEMBER_ADD) &&
    isOff(1, one) &&
    countVoters(one.scene) <= (one.command.includes('--learner') ? 2 : 3);
  return programs.some(isAfterRemoval) ? undefined : '';
}
