/* The guided steps' checks. They follow the Lease, so it doesn't matter which node has it. */
import type { MachineSnapshot, Scene } from '../../observers/scene-shape.ts';
import { controlPlane, listScenes, podsNamed } from '../kit/checks/checks.ts';
import { hasFrozenServer, isServerFrozen } from '../kit/checks/frozen-api-server.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  component,
  leads,
  look,
  miss,
  once,
  otherTarget,
  output,
  power,
  ran,
} from '../kit/tasks/index.ts';
import type { RunCheck, StateCheck } from '../kit/tasks/index.ts';

type IsOut = (machine: MachineSnapshot) => boolean;

const MANAGER = 'kube-controller-manager';
const LEASE = `kube-system:leases/${MANAGER}`;
const NODE = { role: 'control-plane' } as const;

export const holder: RunCheck = look(LEASE, {
  what: 'who holds the Lease',
  shows: /\bcp-\d/,
  field: /holderIdentity/,
});

export const duration: RunCheck = look(LEASE, {
  what: 'how long it’s valid',
  shows: /leaseDurationSeconds|Lease Duration/,
  field: /leaseDurationSeconds/,
  tip: 'Add `-o yaml`.',
});

export const memberId: RunCheck = output({
  by: /etcdctl (member list|endpoint )/,
  on: 'cp-1',
  what: 'the ID of `cp-2`’s member',
  shows: hasMemberId,
  tip: 'Use `etcdctl member list`.',
});

const moved = ran({
  by: /etcdctl move-leader/,
  otherwise: 'That failed. Pass the member’s ID, and run it on the etcd leader’s node.',
});

export const leaderMoved: RunCheck = {
  ...moved,
  judgeRun(program, view) {
    const verdict = moved.judgeRun(program, view);
    return verdict !== 'done' || hasMemberId(program.command, view)
      ? verdict
      : otherTarget('That wasn’t the ID of `cp-2`. Run it again, on the etcd leader’s node.');
  },
};

export const serverFrozen: StateCheck = onLeader(
  component('kube-apiserver', 'frozen', NODE),
  isServerFrozen,
);
export const holderAfterFreeze: RunCheck = newHolder(isServerFrozen);

export const holderOff: StateCheck = onLeader(power('off', NODE), isGoingDown);
export const holderAfterPowerOff: RunCheck = newHolder(isGoingDown);

export const holderAfterResume: RunCheck = once(
  ({ scene }) => !hasFrozenServer(scene) && podsNamed(scene, MANAGER).length === 3,
  'That was too soon. Check it again once all three controller managers are running.',
  holder,
);

/** A failure of the node that held the Lease. It has to last until a standby has taken over. */
function onLeader(failure: StateCheck, isOut: IsOut): StateCheck {
  return {
    ...failure,
    judge(view, since) {
      const verdict = failure.judge(view, since);
      const lost = verdict === 'done' ? findLatestLoss(view, isOut) : undefined;
      return lost === undefined || lost.wasHolder
        ? verdict
        : miss(`\`${lost.name}\` did not hold the Lease. Bring it back, and try the leader.`);
    },
    holds: (view) =>
      controlPlane(view.scene).some(isOut) || hasReplacement(view, isOut) ? 'done' : undefined,
  };
}

function newHolder(isOut: IsOut): RunCheck {
  const tooSoon = 'The Lease hadn’t moved yet. Keep checking.';
  return once((view) => hasReplacement(view, isOut), tooSoon, holder);
}

function hasReplacement(view: LabView, isOut: IsOut): boolean {
  return ![undefined, findLatestLoss(view, isOut)?.name].includes(holderOf(view.scene));
}

/** A shutdown ends the controller manager before the host is off. */
function isGoingDown({ isOn, units }: MachineSnapshot): boolean {
  return !isOn || units.some(({ name, state }) => name === 'kubelet' && state !== 'active');
}

interface Loss {
  readonly name: string;
  /** Also set if nothing earlier can tell. */
  readonly wasHolder: boolean;
}

function findLatestLoss(view: LabView, isOut: IsOut): Loss | undefined {
  const scenes = [...(view.scenesBeforeInputs ?? []), ...listScenes(view)].sort(
    (a, b) => a.atUs - b.atUs,
  );
  const namesOut = (scene?: Scene): string[] =>
    scene
      ? controlPlane(scene)
          .filter(isOut)
          .map(({ name }) => name)
      : [];
  for (let at = scenes.length - 1; at >= 0; at--) {
    const before = scenes[at - 1];
    const name = namesOut(scenes[at]).find((one) => !namesOut(before).includes(one));
    if (name) return { name, wasHolder: !before || holderOf(before) === name };
  }
  return undefined;
}

/** The node with the active controller manager. */
function holderOf(scene: Scene): string | undefined {
  return controlPlane(scene).find(leads(MANAGER))?.name;
}

/** etcdctl prints IDs in hexadecimal, but in JSON they're decimal. */
function hasMemberId(text: string, view: LabView): boolean {
  const node = controlPlane(view.scene).find(({ name }) => name === 'cp-2');
  const id = node?.pods.find(({ etcd }) => etcd)?.etcd?.memberId;
  if (id === undefined) return false;
  const number = BigInt(`0x${id}`);
  return text.includes(number.toString(16)) || text.includes(number.toString());
}
