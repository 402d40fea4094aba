/*
 * The guided steps. They only count what was down when a command ended, so the reader may choose
 * which hosts to fail.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import {
  added,
  afterFailure,
  KUBECTL_READ,
  run,
  stateTask,
  when,
} from '../kit/checklists/tasks.ts';
import { writeWhile } from '../kit/checklists/writes.ts';
import {
  countInRotation,
  countMembersDown,
  countPoweredOff,
  inspectedThenReached,
  membersDown,
} from '../kit/checks/checks.ts';
import type { ProgramRun } from '../kit/definition/lesson.ts';
import { failed, GET_NODES, matches, ran } from '../kit/checks/programs.ts';

const breaks = /^(cp|etcd)-\d/;
const MEMBERS = /etcdctl (endpoint (status|health)|member list)/;
/** How long a node takes to turn `NotReady`, if it's going to. */
const GRACE_US = 50_000_000;

const hasOneServer = (at: Scene): boolean =>
  countPoweredOff(at) === 2 && countMembersDown(at) === 0;
const lacksOneMember = (at: Scene): boolean =>
  countPoweredOff(at) === 0 && countMembersDown(at) === 1;
const lacksQuorum = (at: Scene): boolean => countMembersDown(at) >= 2;
const isWhole = (at: Scene): boolean => countMembersDown(at) + countPoweredOff(at) === 0;
const isListed = (one: ProgramRun): boolean => ran(one, GET_NODES) && lacksOneMember(one.scene);
const isAsked = (one: ProgramRun): boolean => matches(one, MEMBERS) && lacksQuorum(one.scene);

export const look: Checklist = {
  tasks: [ranOnce((one) => ran(one, GET_NODES)), ranOnce((one) => ran(one, MEMBERS))],
};

export const twoPlanes: Checklist = {
  breaks: /^cp-\d$/,
  tasks: [
    setUp(({ scene }) => {
      if (hasOneServer(scene)) return undefined;
      return countPoweredOff(scene) > 2 ? 'Leave one control-plane node on.' : '';
    }),
    writeWhile(hasOneServer),
  ],
};

export const oneMember: Checklist = {
  breaks,
  tasks: [
    setUp(
      ({ scene }) =>
        countPoweredOff(scene) === 0 && countInRotation(scene) === 3 ? undefined : '',
      (scene) => countPoweredOff(scene) === 0,
    ),
    setUp(({ scene }) => {
      if (lacksOneMember(scene)) return undefined;
      return lacksQuorum(scene) ? 'Leave two etcd members running.' : '';
    }),
    {
      ...ranOnce(
        (one) => isListed(one) && hasSettled(one.scene),
        ({ programs }) => (programs.some(isListed) ? 'That was too soon. Give it a minute.' : ''),
      ),
      isWaiting: (scene) => !hasSettled(scene),
    },
    ranOnce(
      ({ output, scene }) => output.includes('--etcd-servers=') && countMembersDown(scene) > 0,
    ),
  ],
  formerGoal: ({ programs }) => programs.some(isListed),
};

export const twoMembers: Checklist = {
  breaks: /^etcd-\d/,
  tasks: [
    setUp(({ scene }) => {
      if (countMembersDown(scene) === 2) return undefined;
      return countMembersDown(scene) === 1 ? '' : 'This step needs two of the three members down.';
    }),
    ranOnce((one) => failed(one, KUBECTL_READ) && lacksQuorum(one.scene)),
    added(
      ranOnce(
        (one) => isAsked(one) && /no leader|is unhealthy/.test(one.output),
        ({ programs }) =>
          programs.some(isAsked)
            ? 'Only `endpoint status` answers without a quorum. Run it on the host that’s on.'
            : '',
      ),
    ),
  ],
};

export const back: Checklist = {
  breaks: /^etcd-\d/,
  ...afterFailure(lacksQuorum, 'two etcd members down'),
  tasks: [
    stateTask(when((scene) => countHostsOff(scene) === 1 || !lacksQuorum(scene))),
    { ...run(KUBECTL_READ), isWaiting: (scene) => countInRotation(scene) === 0 },
    { ...stateTask(when(isWhole)), isWaiting: (scene) => countHostsOff(scene) === 0 },
  ],
  formerGoal: (view) => {
    const lost = view.programs.findIndex((one) => lacksQuorum(one.scene));
    const isLook = (one: ProgramRun, at: number): boolean => at >= lost && ran(one, GET_NODES);
    return lost !== -1 && inspectedThenReached(view, isLook, isWhole);
  },
};

function countHostsOff(scene: Scene): number {
  return membersDown(scene).filter(({ isOn }) => !isOn).length;
}

function hasSettled(scene: Scene): boolean {
  return membersDown(scene).every(({ lostPowerUs, units }) => {
    const stoppedUs = units.find(({ name }) => name === 'etcd')?.stoppedUs;
    return scene.atUs - (lostPowerUs ?? stoppedUs ?? 0) >= GRACE_US;
  });
}
