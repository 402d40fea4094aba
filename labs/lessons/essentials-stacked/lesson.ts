/**
 * The second cluster of Essentials' HA chapter, with three stacked control-plane nodes. The reader
 * fails over an API server and a controller manager, then powers off one node and a second. The
 * checks count failures, so any nodes will do, except that the controller manager must be the
 * leader.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { controlPlane } from '../kit/checks/checks.ts';
import {
  shopChecklists,
  hasShop,
  hostsThatStopped,
  hostsWithout,
  KUBECTL_READ,
  stateTask,
  run,
  seeKubectlFail,
  start,
  startApiServer,
  stop,
  when,
  whileOff,
  withShop,
  writeWhileOff,
  type Task,
} from '../kit/essentials/index.ts';
import type { Lesson, ProgramRun } from '../kit/definition/lesson.ts';
import { kubectlOn, ran, readKubeSystem } from '../kit/checks/programs.ts';
import { leads } from '../kit/starts/starts.ts';
import { words } from './steps.ts';

const MANAGER = 'kube-controller-manager';
const GET_LEASE = kubectlOn('get|describe', 'leases?');

const readLease = (program: ProgramRun): boolean =>
  ran(program, GET_LEASE) && readKubeSystem(program);

const stopLeader: Task = {
  findMissing: ({ scene }, before) => {
    const stopped = hostsThatStopped(scene, MANAGER).map(({ name }) => name);
    // The reader must stop the leader. The Lease may have moved since they looked it up, so any
    // stop also counts if there is no leader.
    if (stopped.some((name) => [name, undefined].includes(leaderOf(before)))) return undefined;
    if (stopped.length > 0 && leaderOf(scene) === undefined) return undefined;
    return stopped.length === 0 ? '' : 'That one was a standby. Stop the one with the star.';
  },
};

const seeNewLeader: Task = {
  isProgram: readLease,
  isWaiting: (scene) => hostsWithout(scene, MANAGER).length > 0 && leaderOf(scene) === undefined,
  findMissing: ({ scene }) => {
    if (hostsWithout(scene, MANAGER).length === 0)
      return 'Do this while the old leader is stopped.';
    return leaderOf(scene) === undefined ? 'The Lease hasn’t expired yet.' : undefined;
  },
};

export const lesson: Lesson = {
  words,
  seed: 'essentials-stacked-1',
  topology: withShop(stackedTopology(3, 2)),
  ...shopChecklists(words, {
    'api-servers': {
      breaks: /kube-apiserver/,
      tasks: [
        stop('kube-apiserver'),
        run(
          KUBECTL_READ,
          when(
            (scene) => hostsWithout(scene, 'kube-apiserver').length > 0,
            'Do this while one API server is stopped.',
          ),
        ),
        startApiServer,
      ],
    },
    quorum: { tasks: [run(/etcdctl member list\b/)] },
    'leader-election': {
      breaks: /kube-controller-manager/,
      tasks: [{ isProgram: readLease }, stopLeader, seeNewLeader, start(MANAGER, () => true)],
    },
    stacked: {
      breaks: /cp-\d$/,
      tasks: [
        stateTask(whileOff(1, 'control-plane')),
        writeWhileOff(1),
        stateTask(when((scene) => controlPlane(scene).filter(({ isOn }) => !isOn).length > 1)),
        seeKubectlFail(whileOff(2, 'control-plane')),
      ],
    },
  }),
  starts: { 'leader-election': [leads('cp-1', MANAGER)], stacked: [hasShop] },
};

function leaderOf(scene: Scene): string | undefined {
  return controlPlane(scene).find(
    ({ isOn, pods }) =>
      isOn && pods.some(({ isFrozen, manager }) => manager?.isLeader && !isFrozen),
  )?.name;
}
