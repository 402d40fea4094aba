/**
 * The second Essentials lab. The reader sees the kubelet restart a container, uses a Service, and
 * then loses a worker in stages: first its kubelet, then its power. Either worker will do. Past
 * snapshots have no Node objects, so the checks infer `NotReady` from how long the kubelet has been
 * down.
 */
import type { Scene, MachineSnapshot } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { findObject } from '../kit/checks/checks.ts';
import {
  shopChecklists,
  countPoweredOff,
  countShopPods,
  CURL,
  hasShop,
  isSpread,
  freezeProxy,
  resumeProxy,
  stateTask,
  run,
  seePodNodes,
  when,
  withShop,
  type Task,
} from '../kit/essentials/index.ts';
import type { LabView, Lesson } from '../kit/definition/lesson.ts';
import {
  failed,
  findRuns,
  GET_PODS,
  kubectlOn,
  ran,
  visitedWorkers,
} from '../kit/checks/programs.ts';
import { off, ensure, stopped } from '../kit/starts/starts.ts';
import { words } from './steps.ts';

/** The node controller's grace period is 50 s, and it looks every 5 s. */
const NOT_READY_US = 55_000_000;
const REQUESTS_WANTED = 3;
const HELLO = '/registry/pods/default/hello';
const LOGS = /kubectl logs /;
const SEE_NODES = kubectlOn('get|describe', 'no|nodes?');

const workers = ({ machines }: Scene): MachineSnapshot[] =>
  machines.filter(({ role }) => role === 'worker');
const isOneOff = (scene: Scene): boolean => countPoweredOff(scene, 'worker') === 1;
const areBothOn = (scene: Scene): boolean => countPoweredOff(scene, 'worker') === 0;
const hasStoppedKubelet = (scene: Scene): boolean => silenceUs(scene) !== undefined;
const isReplaced = (scene: Scene): boolean =>
  isOneOff(scene) && workers(scene).some((worker) => countShopPods(worker) > 1);

const listNodes = (isSo: (scene: Scene) => boolean, message: string): Task => ({
  isProgram: (program) => ran(program, SEE_NODES),
  findMissing: when(isSo, message),
});

/** Counts requests rather than command lines, including any from before the previous task. */
const sendRequests = stateTask((moment) => {
  const count = findRuns(moment, CURL).flatMap(({ requests }) => requests).length;
  if (count >= REQUESTS_WANTED) return undefined;
  return count === 0
    ? ''
    : `That’s ${count} of ${REQUESTS_WANTED}. Press the Up arrow, then Enter.`;
});

/** A task to let time pass. `findObstacle` says what the reader has to do before that helps. */
function waitUntil(
  isOver: (scene: Scene) => boolean,
  findObstacle: (scene: Scene) => string | undefined,
): Task {
  return {
    findMissing: ({ scene }) => findObstacle(scene) ?? (isOver(scene) ? undefined : ''),
    isWaiting: (scene) => findObstacle(scene) === undefined,
  };
}

const lists = shopChecklists(words, {
  kubelet: {
    tasks: [
      run(/kubectl run /),
      run(/kubectl exec .*\b(nginx -s (stop|quit)|kill\b.* 1)\b/),
      run(GET_PODS),
    ],
  },
  service: {
    tasks: [run(kubectlOn('get|describe', 'svc|services?|all')), sendRequests],
  },
  'kube-proxy': {
    breaks: /kube-proxy/,
    tasks: [
      freezeProxy,
      {
        isProgram: (program) =>
          ran(program, CURL) && visitedWorkers(program).some(({ isProxyFrozen }) => isProxyFrozen),
        advise: adviseFrozenWorker,
      },
      resumeProxy,
    ],
  },
  logs: {
    breaks: /worker-\d\/kubelet/,
    tasks: [
      run(LOGS),
      stateTask(when(hasStoppedKubelet)),
      {
        isProgram: (one) => failed(one, LOGS),
        findMissing: ({ scene }) => {
          const silent = workers(scene).filter((worker) => stoppedUs(worker) !== undefined);
          if (silent.some((worker) => countShopPods(worker) > 0)) return undefined;
          return 'Stop the kubelet of a worker that runs a `shop` pod.';
        },
      },
    ],
  },
  'not-ready': {
    breaks: /worker-\d(\/kubelet)?$/,
    tasks: [
      waitUntil(
        (scene) => silenceUs(scene)! >= NOT_READY_US,
        (scene) => {
          if (!areBothOn(scene)) return 'Start with both workers on, and stop only the kubelet.';
          return hasStoppedKubelet(scene) ? undefined : 'First stop the `kubelet` on `worker-1`.';
        },
      ),
      listNodes(hasStoppedKubelet, 'Do this while the worker is on and its kubelet is stopped.'),
      stateTask(when(isOneOff)),
      listNodes(isOneOff, 'Do this while one worker is off.'),
    ],
  },
  eviction: {
    breaks: /worker-\d$/,
    tasks: [
      waitUntil(isReplaced, (scene) =>
        isOneOff(scene) ? undefined : 'First power off `worker-1`, and leave `worker-2` on.',
      ),
      seePodNodes(),
      stateTask(when(areBothOn)),
      seePodNodes(when(areBothOn, 'Power the worker on first.')),
    ],
  },
  'your-turn': {
    breaks: /worker-2$/,
    since: isReplaced,
    tasks: [
      stateTask(when(isSpread)),
      stateTask(when(isOneOff)),
      waitUntil(
        (scene) => outageUs(scene) >= NOT_READY_US,
        (scene) =>
          isOneOff(scene) ? undefined : 'Power `worker-2` off again, and leave `worker-1` on.',
      ),
      run(CURL, when(isOneOff, 'Do this while one worker is off.')),
    ],
  },
});

const spread = ensure(
  ({ scene }) => isSpread(scene) || !areBothOn(scene),
  'kubectl delete pods -l app=shop; sleep 10',
);

export const lesson: Lesson = {
  words,
  seed: 'essentials-worker-nodes-1',
  topology: withShop(stackedTopology(1, 2)),
  ...lists,
  needs: { ...lists.needs, 'your-turn': ['eviction'] },
  starts: {
    kubelet: [ensure((view) => findObject(view, HELLO) === undefined, 'kubectl delete pod hello')],
    service: [hasShop],
    'kube-proxy': [hasShop],
    logs: [hasShop, spread],
    'not-ready': [stopped('worker-1', 'kubelet')],
    eviction: [hasShop, off('worker-1')],
    'your-turn': [hasShop],
  },
};

function stoppedUs({ isOn, units }: MachineSnapshot): number | undefined {
  return isOn ? units.find(({ name }) => name === 'kubelet')?.stoppedUs : undefined;
}

/** How long a powered-on worker's kubelet has been stopped, or undefined if none is stopped. */
function silenceUs(scene: Scene): number | undefined {
  const stops = workers(scene).flatMap((worker) => stoppedUs(worker) ?? []);
  return stops.length === 0 ? undefined : scene.atUs - Math.min(...stops);
}

/** How long a worker has been off. */
function outageUs(scene: Scene): number {
  return Math.max(
    ...workers(scene).map(({ lostPowerUs = scene.atUs }) => scene.atUs - lostPowerUs),
  );
}

function adviseFrozenWorker({ scene }: LabView): string | undefined {
  const frozen = workers(scene).find(({ isProxyFrozen }) => isProxyFrozen)?.name;
  if (frozen === undefined) return 'Do this while `kube-proxy` is frozen.';
  return frozen === 'worker-1' ? undefined : `You froze it on \`${frozen}\`, so send it there.`;
}
