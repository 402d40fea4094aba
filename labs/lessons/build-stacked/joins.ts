/* The steps that add, lose and replace nodes. */
import type { Pod } from '../../cluster/api/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { isReady, listObjects } from '../kit/checks/api-objects.ts';
import { ranOnce, setUp, type Checklist, type Task } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import {
  controlPlane,
  countInRotation,
  countPoweredOff,
  findLoss,
  listScenes,
  podsNamed,
} from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  failed,
  findRuns,
  kubectlOn,
  matches,
  ran,
  requested,
  wasRun,
} from '../kit/checks/programs.ts';
import {
  canJoin,
  findNode,
  hasJoined,
  hasJoinedInRole,
  hasNetworkPlugin,
  isHalfJoined,
  isNodeReady,
  memberOn,
} from './progress.ts';

/** Hosts start out empty, and the checks say what each one lacks. */
export const breaks = /./;
export const KUBECTL = /kubectl /;

const SHUTTING_DOWN = 'It’s still shutting down. Wait until it’s off.';

const isThirdOff = (at: Scene): boolean =>
  controlPlane(at).some(({ isOn, name }) => name === 'cp-3' && !isOn);

export const second: Checklist = {
  breaks,
  tasks: [
    holds((view) => wasRun(view, /kubeadm token create/) || hasJoined(view, 'cp-2')),
    joinNode('cp-2'),
    added(ranOnce((one) => ran(one, /etcdctl member list/) && one.output.includes('cp-2'))),
  ],
};

export const twoMembers: Checklist = {
  breaks,
  tasks: [
    setUp(({ scene }) => {
      if (isStranded(scene)) return undefined;
      if (isShuttingDown(scene)) return SHUTTING_DOWN;
      return (memberOn(scene, 'cp-1')?.voters.length ?? 0) > 2
        ? 'This step needs two members. Run `kubeadm reset` on `cp-3` and delete its Node first.'
        : '';
    }, isShuttingDown),
    ranOnce((one) => failed(one, KUBECTL) && isStranded(one.scene)),
    added(
      ranOnce(
        (one) => matches(one, /etcdctl endpoint /) && isStranded(one.scene),
        ({ scene }) => (isStranded(scene) ? '' : 'This needs `cp-2` to be off.'),
      ),
    ),
  ],
};

export const third: Checklist = {
  breaks,
  tasks: [
    setUp(
      ({ scene }) => (countPoweredOff(scene) === 0 && countInRotation(scene) > 0 ? undefined : ''),
      (scene) => countPoweredOff(scene) === 0,
    ),
    { ...joinNode('cp-3'), check: (view) => checkNode(view, 'cp-3') ?? checkNode(view, 'cp-2') },
    added({ check: checkDnsSpread }),
  ],
};

export const worker: Checklist = {
  breaks,
  tasks: [
    joinNode('worker-1'),
    added(ranOnce((one) => ran(one, kubectlOn('get|describe', 'csr|certificatesigningrequests?')))),
  ],
};

export const replace: Checklist = {
  breaks,
  tasks: [
    holds(
      (view) => findLostMember(view) !== undefined,
      ({ scene }) => (isShuttingDown(scene) ? SHUTTING_DOWN : ''),
    ),
    setUp(checkRemoved),
    optional(
      holds((view) =>
        findRuns(view, /kubeadm reset/).some(
          (one) => one.machine === 'cp-3' && one.atUs > (findLostMember(view)?.atUs ?? Infinity),
        ),
      ),
    ),
    { ...joinNode('cp-3'), check: checkReplaced },
  ],
};

export const yourTurn: Checklist = { breaks, tasks: [{ check: checkYourTurn }] };

function joinNode(host: string): Task {
  return {
    check: (view) => checkNode(view, host),
    isWaiting: (_, view) => hasJoinedInRole(view, host) && !isHalfJoined(view, host),
  };
}

function checkReady(view: LabView, host: string): string | undefined {
  if (isNodeReady(view, host)) return undefined;
  const advice = hasNetworkPlugin(view)
    ? ''
    : ' The cluster has no network plugin: apply `cni.yaml`.';
  return `\`${host}\` isn’t \`Ready\`.${advice}`;
}

function checkNode(view: LabView, host: string): string | undefined {
  const isControlPlane = host.startsWith('cp-');
  if (isHalfJoined(view, host)) {
    return `\`${host}\` hasn’t finished joining. If the join failed, reset the host and try again.`;
  }
  if (!canJoin(view, host)) return `\`${host}\` doesn’t have the Kubernetes packages yet.`;
  if (!hasJoined(view, host)) return '';
  if (!hasJoinedInRole(view, host)) {
    const role = isControlPlane ? 'a worker' : 'a control-plane node';
    return `\`${host}\` joined as ${role}. Reset it, delete its Node and join it again.`;
  }
  const member = memberOn(view.scene, host);
  if (isControlPlane && !(member?.leaderId && member.voters.includes(member.memberId))) {
    return `etcd on \`${host}\` isn’t a healthy voting member.`;
  }
  return checkReady(view, host);
}

function checkDnsSpread(view: LabView): string | undefined {
  const pods = listObjects<Pod>(view, '/registry/pods/kube-system/coredns-').filter(
    ({ metadata }) => !metadata.deletionTimestamp,
  );
  const nodes = new Set(pods.filter(isReady).map(({ spec }) => spec.nodeName));
  if (nodes.size > 1) return undefined;
  if (!wasRun(view, /kubectl .*\bcoredns\b/)) return '';
  return pods.length > 0 && pods.every(isReady)
    ? `CoreDNS runs only on \`${pods[0]!.spec.nodeName}\`. Restart its Deployment.`
    : 'The CoreDNS pods aren’t ready yet.';
}

/** A shutdown stops the kubelet and the runtime well before the containers. */
function isShuttingDown({ machines }: Scene): boolean {
  return machines.some(
    ({ isOn, isRuntimeStopped, units }) =>
      isOn &&
      isRuntimeStopped &&
      !units.some(({ name, state }) => name === 'kubelet' && state === 'active'),
  );
}

function isStranded(scene: Scene): boolean {
  const members = podsNamed(scene, 'etcd');
  return members.length === 1 && members[0]!.etcd?.voters.length === 2;
}

/** The first etcd member of `cp-3`, once that node has been powered off. */
function findLostMember(view: LabView): { id: string; atUs: number } | undefined {
  const scenes = listScenes(view);
  const joinedAt = scenes.findIndex((at) => memberOn(at, 'cp-3') !== undefined);
  const lost = joinedAt === -1 ? undefined : scenes.slice(joinedAt).find(isThirdOff);
  return lost && { id: memberOn(scenes[joinedAt]!, 'cp-3')!.memberId, atUs: lost.atUs };
}

function checkRemoved(view: LabView): string | undefined {
  const lost = findLostMember(view);
  const isMember = !lost || memberOn(view.scene, 'cp-1')?.voters.includes(lost.id) !== false;
  const isDeleted =
    (lost && !findNode(view, 'cp-3')) ||
    view.programs.some(
      (one) => one.atUs >= (lost?.atUs ?? Infinity) && requested(one, /^DELETE .*\/nodes\/cp-3/),
    );
  if (isMember) return isDeleted ? 'Its member is still in etcd’s list.' : '';
  return isDeleted ? undefined : 'The member is gone. Now delete the Node.';
}

function checkReplaced(view: LabView): string | undefined {
  const lost = findLostMember(view);
  if (!lost || memberOn(view.scene, 'cp-1')?.voters.includes(lost.id))
    return 'The old member of `cp-3` is still in etcd’s member list. Remove it.';
  if (isThirdOff(view.scene)) return 'Power `cp-3` on.';
  const isStale = hasJoined(view, 'cp-3') && findNode(view, 'cp-3') === undefined;
  if (isStale) return '`cp-3` still has its old files. Reset it, then join it.';
  return checkNode(view, 'cp-3') ?? findLoss(view.scene);
}

function checkYourTurn(view: LabView): string | undefined {
  const unjoined = checkNode(view, 'worker-2');
  if (unjoined !== undefined) return unjoined;
  const { length } = listObjects(view, '/registry/secrets/kube-system/bootstrap-token-');
  const tokens = length === 1 ? 'one bootstrap token' : `${length} bootstrap tokens`;
  return length === 0
    ? undefined
    : `\`worker-2\` is \`Ready\`, but the cluster still has ${tokens}.`;
}
