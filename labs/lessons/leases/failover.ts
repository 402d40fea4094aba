/* The guided steps. They follow the Lease, so it doesn't matter which node has it. */
import type { MachineSnapshot, Scene } from '../../observers/scene-shape.ts';
import {
  findResumeUs,
  hasFrozenServer,
  isServerFrozen,
  resumeServer,
} from '../kit/checklists/frozen-server.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import { controlPlane, inspectedThenReached, listScenes } from '../kit/checks/checks.ts';
import type { Check, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { failed, kubectlOn, ran, readKubeSystem, wasRun } from '../kit/checks/programs.ts';

type IsOut = (machine: MachineSnapshot) => boolean;

const GET_LEASES = kubectlOn('get|describe', 'leases?');
const MOVE_LEADER = /etcdctl move-leader /;
const breaks = /^cp-\d/;

const isLeaseRead = (one: ProgramRun): boolean => ran(one, GET_LEASES) && readKubeSystem(one);

export const holder: Checklist = {
  tasks: [
    ranOnce(isLeaseRead, (view) =>
      wasRun(view, GET_LEASES) ? 'That was a different namespace. Add `-n kube-system`.' : '',
    ),
    added(
      ranOnce((one) => isLeaseRead(one) && /leaseDurationSeconds|Lease Duration/.test(one.output)),
    ),
  ],
};

export const twoElections: Checklist = {
  tasks: [
    optional(ranOnce((one) => ran(one, /etcdctl (member list|endpoint status)/))),
    ranOnce(
      (one) => ran(one, MOVE_LEADER),
      ({ programs }) =>
        programs.some((one) => failed(one, MOVE_LEADER))
          ? 'That failed. Pass the member’s ID, and run it on the etcd leader’s node.'
          : '',
    ),
    holds(({ programs }) =>
      programs
        .slice(programs.findIndex((one) => ran(one, MOVE_LEADER)))
        .some((one, at) => at > 0 && isLeaseRead(one)),
    ),
  ],
};

export const cannotRenew: Checklist = failOver(isServerFrozen);
export const holderOff: Checklist = failOver(isGoingDown);

export const goOn: Checklist = {
  breaks,
  tasks: [resumeServer, { check: checkRejoined, isWaiting: (scene) => !isHealthy(scene) }],
};

/** The reader takes out the leader's node in some way, and then sees a standby in its place. */
function failOver(isOut: IsOut): Checklist {
  const isReplaced = (lost: Loss, at: Scene): boolean =>
    at.atUs >= lost.atUs && ![undefined, lost.name].includes(holderOf(at));
  const hasReplacement = (view: LabView): boolean => {
    const lost = findLostHolder(view, isOut);
    return lost !== undefined && isReplaced(lost, view.scene);
  };
  const checkSeen: Check = (view) => {
    const lost = findLostHolder(view, isOut);
    if (!lost) return '';
    const reads = view.programs.filter((one) => isLeaseRead(one) && one.atUs >= lost.atUs);
    if (reads.some(({ scene }) => isReplaced(lost, scene))) return undefined;
    if (reads.length === 0) return '';
    return hasReplacement(view)
      ? 'Check it again.'
      : `\`${lost.name}\` still holds it. Keep checking.`;
  };
  return {
    breaks,
    tasks: [
      holds(
        (view) => findLostHolder(view, isOut) !== undefined,
        ({ scene }) => {
          const wrong = controlPlane(scene).find(isOut);
          return (
            wrong && `\`${wrong.name}\` did not hold the Lease. Bring it back, and try the leader.`
          );
        },
      ),
      { check: checkSeen, isWaiting: (_, view) => !hasReplacement(view) },
    ],
  };
}

/** A shutdown ends the controller manager before the host is off. */
function isGoingDown({ isOn, units }: MachineSnapshot): boolean {
  return !isOn || units.some(({ name, state }) => name === 'kubelet' && state !== 'active');
}

interface Loss {
  readonly name: string;
  readonly atUs: number;
}

/** The first node that held the Lease when it went out, or for which nothing earlier can tell. */
function findLostHolder(view: LabView, isOut: IsOut): Loss | undefined {
  const scenes = listScenes(view);
  for (const [at, scene] of scenes.entries()) {
    const before = scenes[at - 1];
    const lost = controlPlane(scene).find(
      (node) => isOut(node) && (!before || holderOf(before) === node.name),
    );
    if (lost) return { name: lost.name, atUs: scene.atUs };
  }
  return undefined;
}

function checkRejoined(view: LabView): string | undefined {
  const frozenUs = listScenes(view).find(hasFrozenServer)?.atUs ?? Infinity;
  // The first read belongs to the previous step, even if the kubelet has ended the freeze by then.
  const [first] = view.programs.filter((one) => one.atUs > frozenUs && ran(one, GET_LEASES));
  const resumeUs = findResumeUs(view) ?? Infinity;
  const isLook = (one: ProgramRun): boolean =>
    one.atUs > frozenUs &&
    ran(one, GET_LEASES) &&
    !hasFrozenServer(one.scene) &&
    (one.atUs > resumeUs || one !== first);
  return inspectedThenReached(view, isLook, isHealthy) ? undefined : '';
}

/** The node with the active controller manager. */
function holderOf(scene: Scene): string | undefined {
  const leads = ({ isOn, pods }: MachineSnapshot): boolean =>
    isOn && pods.some(({ manager }) => manager?.isLeader === true);
  return controlPlane(scene).find(leads)?.name;
}

/** Whether every control-plane node is on, with all static pods running and a ready API server. */
function isHealthy(scene: Scene): boolean {
  return controlPlane(scene).every(
    ({ isOn, pods }) =>
      isOn &&
      pods.every(({ state }) => state === 'running') &&
      pods.some(({ apiserver, isFrozen: isStill }) => apiserver?.isReady === true && !isStill),
  );
}
