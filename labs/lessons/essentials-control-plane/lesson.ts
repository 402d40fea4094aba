/**
 * The first Essentials lab. The reader meets the control plane components one at a time, stops
 * three of them, and then diagnoses a failure without the diagram. In that last step the page picks
 * the component to stop, so the check accepts either the scheduler or the controller manager.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { findObject } from '../kit/checks/checks.ts';
import {
  adviseWide,
  shopChecklists,
  countShopPods,
  CURL,
  hasShop,
  isDown,
  KUBECTL_READ,
  run,
  seeKubectlFail,
  seePodNodes,
  startApiServer,
  startLeader,
  stop,
  when,
  whileDown,
  withShop,
  type Task,
} from '../kit/essentials/index.ts';
import type { LabView, Lesson, ProgramRun } from '../kit/definition/lesson.ts';
import { showedPodNodes } from '../kit/checks/pod-nodes.ts';
import { DELETE_PODS, failed, GET_NODES, matches, ran, requested } from '../kit/checks/programs.ts';
import { keyExists, ensure, type Start } from '../kit/starts/starts.ts';
import { words } from './steps.ts';

const SCHEDULER = 'kube-scheduler';
const MANAGER = 'kube-controller-manager';
const RUN_POD = /kubectl run /;
const LIST_KEYS = /etcdctl get \/registry(\/pods(\/default)?)?\/? .*--prefix/;
const SCALE = /kubectl scale .*--replicas=(\d+)/;
const FORBIDDEN = 403;
const INVALID = 422;

const podKey = (name: string): string => `/registry/pods/default/${name}`;
const oneIsDown = when(
  (scene) => isDown(scene, SCHEDULER) || isDown(scene, MANAGER),
  'Before you do, select “Break something”.',
);

const deleteShopPod = (program: ProgramRun): boolean =>
  requested(program, /^DELETE .*\/pods\/shop-/);

/** A task to send a request that the API server refuses with this status. */
const refused = (request: RegExp, status: number): Task => ({
  isProgram: (program) => requested(program, request, status),
});

/** Unlike `seePodNodes`, this also counts a listing from before the previous task. */
const haveSeenPodNodes: Task = {
  findMissing: ({ programs }) => (programs?.some(showedPodNodes) ? undefined : ''),
  advise: adviseWide,
};

const lists = shopChecklists(words, {
  nodes: {
    tasks: [run(GET_NODES), haveSeenPodNodes],
  },
  'api-server': {
    tasks: [run(RUN_POD), refused(/ \/api\/v1\//, FORBIDDEN), refused(/^POST .*\/pods\b/, INVALID)],
  },
  etcd: {
    tasks: [run(LIST_KEYS), { ...run(DELETE_PODS), advise: adviseHello }, run(LIST_KEYS)],
  },
  scheduler: {
    breaks: /kube-scheduler/,
    tasks: [
      stop(SCHEDULER),
      { ...run(RUN_POD, whileDown(SCHEDULER)), advise: adviseNewName },
      seePodNodes(whileDown(SCHEDULER)),
      startLeader(SCHEDULER),
    ],
  },
  controllers: {
    breaks: /kube-controller-manager/,
    tasks: [
      {
        isProgram: deleteShopPod,
        advise: adviseFullName,
        findMissing: when(
          (scene) => !isDown(scene, MANAGER),
          'Start `kube-controller-manager` first, to see what it does.',
        ),
      },
      stop(MANAGER),
      { isProgram: deleteShopPod, advise: adviseFullName, findMissing: whileDown(MANAGER) },
      startLeader(MANAGER),
    ],
  },
  outage: {
    breaks: /kube-apiserver/,
    tasks: [
      stop('kube-apiserver'),
      seeKubectlFail(whileDown('kube-apiserver')),
      run(CURL, whileDown('kube-apiserver')),
      startApiServer,
    ],
  },
  'your-turn': {
    breaks: /kube-scheduler|kube-controller-manager/,
    tasks: [
      { isProgram: isScaleUp, findMissing: oneIsDown, advise: adviseMoreReplicas },
      run(KUBECTL_READ, oneIsDown),
      { findMissing: when((scene) => !isDown(scene, SCHEDULER) && !isDown(scene, MANAGER)) },
    ],
  },
});

export const lesson: Lesson = {
  words,
  seed: 'essentials-control-plane-1',
  topology: withShop(stackedTopology(1, 2)),
  ...lists,
  starts: {
    'api-server': [withoutPod('hello')],
    etcd: [keyExists(podKey('hello'), 'kubectl run hello --image=nginx')],
    scheduler: [withoutPod('test')],
    controllers: [hasShop],
    outage: [hasShop],
    'your-turn': [
      hasShop,
      ensure(({ scene }) => countRunning(scene) < 4, 'kubectl apply -f shop.yaml; sleep 10'),
    ],
  },
};

function withoutPod(name: string): Start {
  return ensure(
    (view) => findObject(view, podKey(name)) === undefined,
    `kubectl delete pod ${name}`,
  );
}

function countRunning({ machines }: Scene): number {
  return machines.reduce((sum, machine) => sum + countShopPods(machine), 0);
}

/** True if the program asks for more pods than are running. Only then does the failure show. */
function isScaleUp(program: ProgramRun): boolean {
  const replicas = Number(SCALE.exec(program.command)?.[1]);
  return ran(program, SCALE) && replicas > countRunning(program.scene);
}

function adviseMoreReplicas({ scene }: LabView): string | undefined {
  const running = countRunning(scene);
  return running < 4
    ? undefined
    : `The shop already has ${running} pods, so ask for more than that.`;
}

function adviseFullName({ programs }: LabView): string | undefined {
  const last = programs.findLast((program) => matches(program, /kubectl /));
  if (!last || !failed(last, DELETE_PODS)) return undefined;
  return 'Use the pod’s full name: type `shop-` and press Tab. The diagram shortens names.';
}

function adviseHello(view: LabView): string | undefined {
  if (findObject(view, podKey('hello'))) return undefined;
  return 'There’s no pod `hello`. Create it first: `kubectl run hello --image=nginx`.';
}

function adviseNewName(view: LabView): string | undefined {
  return findObject(view, podKey('test')) && 'A pod named `test` already exists. Use another name.';
}
