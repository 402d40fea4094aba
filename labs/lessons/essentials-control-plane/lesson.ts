/**
 * The first Essentials lab. The reader meets the control plane components one at a time, stops
 * three of them, and then diagnoses a failure without the diagram. In that last step the page picks
 * the component to stop, so the check accepts either the scheduler or the controller manager.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { DELETE_PODS, findObject, GET_NODES, GET_PODS, podsNamed, succeeded } from '../checks.ts';
import {
  checklists,
  countShopPods,
  CURL,
  hasShop,
  haveRun,
  isDown,
  KUBECTL_READ,
  run,
  seeKubectlFail,
  start,
  startApiServer,
  stop,
  when,
  whileDown,
  withShop,
  type Task,
} from '../essentials/index.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import { keyExists, ensure, type Start } from '../starts.ts';
import { words } from './steps.ts';

const SCHEDULER = 'kube-scheduler';
const MANAGER = 'kube-controller-manager';
const RUN_POD = /kubectl\b(?!.*--dry-run).*\srun\s/;
const LIST_KEYS = /etcdctl\b.*\bget\b.*\/registry(\/pods(\/default)?)?\/?["']?\s.*--prefix/;
const SEE_NODES_OF_PODS = /kubectl\b(?=.*\b(po|pods?|all)\b).*(wide|describe|yaml)\b/;

const podKey = (name: string): string => `/registry/pods/default/${name}`;
const apiIsUp = when((scene) => !isDown(scene, 'kube-apiserver'));
const oneIsDown = when(
  (scene) => isDown(scene, SCHEDULER) || isDown(scene, MANAGER),
  'Before you do, select “Break something”.',
);

const deleteShopPod = (command: CommandRecord): boolean =>
  succeeded(command, DELETE_PODS) && /\b(shop|all)\b/.test(command.line);

const refused = (line: RegExp): Task => ({
  isCommand: (command) => command.code !== 0 && line.test(command.line),
  findMissing: apiIsUp,
});

const lists = checklists(words, {
  nodes: {
    tasks: [run(GET_NODES), { ...haveRun(SEE_NODES_OF_PODS), advise: adviseWide }],
  },
  'api-server': {
    tasks: [
      run(RUN_POD),
      refused(/kubectl\b(?=.*\b(delete|get|run)\b).*--as[= ]\S/),
      refused(/kubectl\s+run\s+\w*[A-Z]\S*\s+--image/),
    ],
  },
  etcd: {
    tasks: [run(LIST_KEYS), { ...run(DELETE_PODS), advise: adviseHello }, run(LIST_KEYS)],
  },
  scheduler: {
    breaks: /kube-scheduler/,
    tasks: [
      stop(SCHEDULER),
      { ...run(RUN_POD, whileDown(SCHEDULER)), advise: adviseNewName },
      { ...run(SEE_NODES_OF_PODS, whileDown(SCHEDULER)), advise: adviseWide },
      start(SCHEDULER, ({ scene }) => podsNamed(scene, SCHEDULER).some(isLeading)),
    ],
  },
  controllers: {
    breaks: /kube-controller-manager/,
    tasks: [
      {
        isCommand: deleteShopPod,
        advise: adviseFullName,
        findMissing: when(
          (scene) => !isDown(scene, MANAGER),
          'Start `kube-controller-manager` first, to see what it does.',
        ),
      },
      stop(MANAGER),
      { isCommand: deleteShopPod, advise: adviseFullName, findMissing: whileDown(MANAGER) },
      start(MANAGER, ({ scene }) => podsNamed(scene, MANAGER).some(isLeading)),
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
      { isCommand: isScaleUp, findMissing: oneIsDown, advise: adviseMoreReplicas },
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

function isLeading(pod: ReturnType<typeof podsNamed>[number]): boolean {
  return (pod.scheduler ?? pod.manager)?.isLeader === true;
}

function countRunning({ machines }: Scene): number {
  return machines.reduce((sum, machine) => sum + countShopPods(machine), 0);
}

/** True if the command asks for more pods than are running. Only then does the failure show. */
function isScaleUp({ code, line, scene }: CommandRecord): boolean {
  const replicas = /kubectl\b.*\bscale\b.*--replicas[= ](\d+)/.exec(line)?.[1];
  return code === 0 && Number(replicas) > countRunning(scene);
}

function adviseMoreReplicas({ scene }: LabView): string | undefined {
  const running = countRunning(scene);
  return running < 4
    ? undefined
    : `The shop already has ${running} pods, so ask for more than that.`;
}

function adviseWide({ commands }: LabView): string | undefined {
  const last = commands.at(-1);
  return last && succeeded(last, GET_PODS) ? 'Add `-o wide` to get the `NODE` column.' : undefined;
}

function adviseFullName({ commands }: LabView): string | undefined {
  const last = commands.at(-1);
  if (!last || last.code === 0 || !DELETE_PODS.test(last.line)) return undefined;
  return 'Use the pod’s full name: type `shop-` and press Tab. The diagram shortens names.';
}

function adviseHello(view: LabView): string | undefined {
  if (findObject(view, podKey('hello'))) return undefined;
  return 'There’s no pod `hello`. Create it first: `kubectl run hello --image=nginx`.';
}

function adviseNewName(view: LabView): string | undefined {
  return findObject(view, podKey('test')) && 'A pod named `test` already exists. Use another name.';
}
