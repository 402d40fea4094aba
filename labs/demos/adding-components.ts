/* The first half of `/start/`: one cluster, drawn with one more component each time. */
import { anyOf, between, exactly, none, select, some } from '../observers/account/facts.ts';
import type { ComponentName } from '../observers/state/state-shape.ts';
import {
  allHostsOn,
  apiFails,
  apiMayFail,
  appMayErr,
  appMayFail,
  component,
} from './common-facts.ts';
import { isOff, isOn, isUnused, isUsed, someHostOff } from './common-facts.ts';
import type { Demo, DemoState, Phase } from './demo.ts';
import { recovering, resuming } from './quorum-phases.ts';
import { deployShop, EMPTY_CLUSTER, podsOf } from './shop.ts';
import { componentSwitch, move, offThenOn, powerSwitches, stopThenStart } from './switches.ts';
import type { TrafficView } from './view.ts';

const cluster = 'stacked-1-2';
const IN_ORDER: readonly ComponentName[] = [
  'kubelet',
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
];

/** Draws the components that the text has introduced. */
function upTo(newest: ComponentName, traffic: TrafficView['traffic']): TrafficView {
  const components = IN_ORDER.slice(0, IN_ORDER.indexOf(newest) + 1);
  return { type: 'nodes', components, traffic };
}

const isSettled = (state: DemoState): boolean =>
  podsOf(state).every(({ isReady, isRunning }) => isReady && isRunning);
const podIsDown = some('pod', { app: 'shop', isServing: false });
const allPodsServe = [none('pod', { app: 'shop', isServing: false }), some('pod', { app: 'shop' })];
const isStopped = (name: ComponentName) => component(name, { status: 'stopped' });

/** The switch acts at once, but the process has to wait for its old Lease to expire. */
function starting(name: ComponentName, label: string): Phase {
  return {
    after: isOn,
    asserts: [appMayFail, none('component', { name, role: 'leader' })],
    text: `**The ${label} is starting.**`,
    speed: 8,
  };
}

const restart: Demo = {
  id: 'kubelet-restart',
  goal: 'Crash a container',
  cluster,
  setup: deployShop(2),
  controls: [
    {
      id: 'crash',
      label: 'Crash the container on worker-2',
      press: [{ kind: 'kill', machine: 'worker-2', unit: 'nginx', signal: 'SIGKILL' }],
      isEnabled: isSettled,
    },
  ],
  experiment: [move('crash', 'Crash a container')],
  draws: { type: 'nodes', components: ['kubelet', 'containerd'], traffic: ['app'] },
  monitors: ['app'],
  phases: [
    {
      asserts: [appMayErr, podIsDown],
      text: '**The container has crashed.** The kubelet wants one running on worker-2, and finds none.',
      speed: 0.4,
    },
    {
      after: isUsed,
      asserts: [appMayErr, ...allPodsServe],
      text: '**The kubelet restarted it.** It had the runtime start a new container in the same pod.',
      isGoal: true,
    },
    {
      asserts: allPodsServe,
      text: '**Each node’s kubelet keeps its pod running.** Each dot is a request to the shop.',
    },
  ],
};

const request: Demo = {
  id: 'pod-on-node',
  goal: 'Ask the API server for a pod',
  cluster,
  setup: [EMPTY_CLUSTER, 'sleep 5'],
  controls: [
    {
      id: 'create',
      label: 'Create a pod on worker-2',
      deed: 'created a pod',
      press: [`kubectl run shop --image=nginx --overrides='{"spec":{"nodeName":"worker-2"}}'`],
      isEnabled: isUnused,
    },
  ],
  experiment: [move('create', 'Create a pod on worker-2')],
  draws: { ...upTo('kube-apiserver', ['pods']), note: 'record' },
  phases: [
    {
      asserts: [podIsDown],
      text: '**The API server records the pod.** The kubelet on worker-2 is watching, and starts it.',
      speed: 0.5,
    },
    {
      asserts: allPodsServe,
      text: '**The pod is running**, and you never logged in to worker-2.',
      isGoal: true,
    },
    {
      asserts: [none('pod', { app: 'shop' })],
      text: '**This cluster has no pods yet.** Each kubelet is watching the API server.',
    },
  ],
};

const storage: Demo = {
  id: 'etcd-off',
  goal: 'Stop etcd',
  cluster,
  setup: deployShop(2),
  controls: [componentSwitch('etcd', 'etcd on cp-1', 'cp-1', 'etcd')],
  experiment: stopThenStart('etcd', 'etcd'),
  draws: upTo('etcd', ['api', 'app']),
  monitors: ['api', 'app'],
  phases: [
    {
      after: isOff,
      asserts: [apiMayFail, none('component', { name: 'etcd', status: 'stopped' })],
      text: '**etcd is shutting down.**',
      speed: 10,
    },
    {
      after: isOff,
      asserts: [apiFails, isStopped('etcd')],
      text: '**`kubectl` fails, but the shop keeps serving.** Without etcd, the API server can’t read or save objects.',
      isGoal: true,
    },
    ...recovering('**etcd is starting**, and the API server is waiting for it.'),
    {
      after: isUsed,
      asserts: [component('etcd', { isWorking: true })],
      text: '**etcd is back with every object**, so the API works again.',
    },
    {
      asserts: [component('etcd', { isWorking: true })],
      text: '**The API server keeps every object in etcd**, so your requests end there.',
    },
  ],
};

const scheduling: Demo = {
  id: 'scheduler-off',
  goal: 'Stop the scheduler, then add a pod',
  cluster,
  setup: deployShop(1),
  controls: [
    componentSwitch('scheduler', 'Scheduler', 'cp-1', 'kube-scheduler'),
    {
      id: 'add',
      label: 'Add a pod',
      deed: 'added a pod',
      press: (state) => [
        `kubectl scale deployment shop --replicas=${podsOf(state).length + 1}`,
        'sleep 1',
      ],
    },
  ],
  experiment: [
    move('scheduler', 'Stop the scheduler'),
    move('add', 'Add a pod'),
    move('scheduler', 'Start the scheduler'),
  ],
  draws: { ...upTo('kube-scheduler', ['pods', 'app']), note: 'pending' },
  monitors: ['app'],
  phases: [
    {
      after: isOff,
      asserts: [component('kube-scheduler', { status: 'running' })],
      text: '**The scheduler is stopping.**',
    },
    starting('kube-scheduler', 'scheduler'),
    {
      asserts: [isStopped('kube-scheduler'), some('pod', { app: 'shop', isScheduled: false })],
      text: '**The new pod stays `Pending`**, because nothing picks a node for it.',
      isGoal: true,
    },
    {
      asserts: [isStopped('kube-scheduler')],
      text: '**The shop keeps serving.** A pod that has a node doesn’t need the scheduler.',
    },
    {
      asserts: [podIsDown],
      text: '**The scheduler picks a node.** That node’s kubelet starts the pod.',
    },
    {
      asserts: [...allPodsServe, between(2, Infinity, 'pod', { app: 'shop' })],
      text: '**The scheduler gave the waiting pod a node**, and it’s now running.',
    },
    {
      asserts: [...allPodsServe, exactly(1, 'pod', { app: 'shop' })],
      text: '**The shop has one pod so far**, and the scheduler chose its node.',
    },
  ],
};

const WANTED = { app: 'shop', isTerminating: false } as const;
const lacksPod = between(0, 1, 'pod', WANTED);
const hasBothPods = exactly(2, 'pod', { app: 'shop', isServing: true });

const reconciling: Demo = {
  id: 'controllers-off',
  goal: 'Stop the controller manager, then delete a pod',
  cluster,
  setup: deployShop(2),
  controls: [
    componentSwitch('controllers', 'Controller manager', 'cp-1', 'kube-controller-manager'),
    {
      id: 'delete',
      label: 'Delete a pod',
      deed: 'deleted a pod',
      press: (state) => [`kubectl delete pod ${podsOf(state)[0]!.name} --wait=false`],
      isEnabled: (state) => select(state.scene, 'pod', WANTED).length > 0 && isSettled(state),
    },
  ],
  experiment: [
    move('controllers', 'Stop the controller manager'),
    move('delete', 'Delete a pod'),
    move('controllers', 'Start the controller manager'),
  ],
  draws: { ...upTo('kube-controller-manager', ['pods', 'app']), note: 'replicas', podPlaces: 2 },
  monitors: ['app'],
  phases: [
    starting('kube-controller-manager', 'controller manager'),
    {
      asserts: [isStopped('kube-controller-manager'), lacksPod, appMayFail],
      text: (scene) =>
        `**Nothing replaces the pod**, or stops traffic going to it. The Deployment wants 2 and has ${select(scene, 'pod', WANTED).length}, but no controller is running to notice.`,
      isGoal: true,
    },
    {
      asserts: [isStopped('kube-controller-manager')],
      text: '**The shop keeps serving.** Running pods don’t need the controller manager.',
    },
    {
      asserts: [
        component('kube-controller-manager', { role: 'leader' }),
        anyOf(lacksPod, podIsDown),
        appMayFail,
      ],
      text: '**A controller counts too few pods**, and creates what’s missing.',
    },
    {
      after: ({ used }) => used.includes('delete'),
      asserts: [hasBothPods],
      text: '**The Deployment has 2 pods again.** A replacement is a new pod, with a new IP address.',
    },
    { asserts: [hasBothPods], text: '**The Deployment wants 2 pods, and has 2.**' },
  ],
};

const outage: Demo = {
  id: 'single-control-plane',
  goal: 'Switch off cp-1',
  cluster,
  setup: deployShop(2),
  controls: powerSwitches('cp-1'),
  experiment: offThenOn('cp-1'),
  draws: { type: 'nodes', components: IN_ORDER, traffic: ['api', 'app'] },
  monitors: ['api', 'app'],
  phases: [
    {
      asserts: [apiFails, someHostOff],
      text: '**The shop keeps serving**, but nothing can be deployed, scaled or replaced.',
      isGoal: true,
    },
    ...recovering(),
    resuming,
    { asserts: [allHostsOn], text: '**The whole control plane runs on cp-1.**' },
  ],
};

export const addingComponents: readonly Demo[] = [
  restart,
  request,
  storage,
  scheduling,
  reconciling,
  outage,
];
