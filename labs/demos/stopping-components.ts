/* The demos of the components' reference pages. The other pages reuse those of `/start/`. */
import { anyOf, exactly, none, requests, some } from '../observers/account/facts.ts';
import { apiFails, apiMayFail, appMayErr, appMayFail, component } from './common-facts.ts';
import { isOff, isOn, isUsed, nodeIsReady } from './common-facts.ts';
import type { Demo } from './demo.ts';
import { recovering } from './quorum-phases.ts';
import { deployShop, podsOf } from './shop.ts';
import { componentSwitch, move, stopThenStart } from './switches.ts';

const cluster = 'stacked-1-2';
const NODE = 'worker-2';

const areReady = [none('node', { isReady: false }), none('pod', { app: 'shop', isReady: false })];
const isCatchingUp = anyOf(
  some('node', { isReady: false }),
  some('pod', { app: 'shop', isReady: false }),
);
const containerRuns = some('pod', { app: 'shop', node: NODE, isRunning: true });
const containerIsDown = some('pod', { app: 'shop', node: NODE, isRunning: false });

const apiServer: Demo = {
  id: 'apiserver-off',
  goal: 'Stop the API server',
  cluster,
  setup: deployShop(2),
  controls: [componentSwitch('apiserver', 'API server', 'cp-1', 'kube-apiserver')],
  experiment: stopThenStart('apiserver', 'the API server'),
  draws: {
    type: 'nodes',
    components: ['kube-apiserver', 'etcd', 'kubelet'],
    traffic: ['api', 'app'],
  },
  monitors: ['api', 'app'],
  phases: [
    {
      after: isOff,
      asserts: [apiMayFail, none('component', { name: 'kube-apiserver', status: 'stopped' })],
      text: '**The API server is shutting down.**',
      speed: 8,
    },
    {
      after: isOff,
      asserts: [apiFails, component('etcd', { isWorking: true })],
      text: '**`kubectl` fails, but the shop keeps serving.** etcd still has every object, but nothing can reach them.',
      isGoal: true,
    },
    ...recovering('**The API server is starting.**'),
    {
      after: isUsed,
      asserts: [],
      text: '**The API server is back.** It had no state of its own to lose.',
    },
    {
      asserts: [],
      text: '**Everything reaches etcd’s data through the API server**, but your users don’t need it.',
    },
  ],
};

const kubeletIsStopped = component('kubelet', { host: NODE, status: 'stopped' });

const kubelet: Demo = {
  id: 'kubelet-off',
  goal: 'Stop the kubelet on worker-2, and watch the clock',
  cluster,
  setup: deployShop(2),
  controls: [componentSwitch('kubelet', 'kubelet on worker-2', NODE, 'kubelet')],
  experiment: stopThenStart('kubelet', 'worker-2’s kubelet'),
  draws: {
    type: 'nodes',
    components: ['kube-apiserver', 'kubelet'],
    traffic: ['heartbeat', 'app'],
    note: 'heartbeat',
  },
  monitors: ['app'],
  phases: [
    {
      asserts: [kubeletIsStopped, nodeIsReady(NODE, true)],
      text: '**Its heartbeats have stopped**, but the API still lists worker-2 as Ready.',
      speed: 8,
    },
    {
      asserts: [kubeletIsStopped, nodeIsReady(NODE, false), containerRuns],
      text: '**worker-2 is NotReady**, so the Service stops using its pod. The container is still running.',
      isGoal: true,
    },
    {
      after: isOn,
      asserts: [isCatchingUp],
      text: '**The kubelet is starting**, and will report what it finds running.',
      speed: 3,
    },
    {
      after: (moves) => isUsed(moves) && isOn(moves),
      asserts: [...areReady, containerRuns],
      text: '**The kubelet found its container still running**, and didn’t restart it.',
    },
    {
      after: isOn,
      asserts: areReady,
      text: '**Each kubelet sends a heartbeat every 10 seconds.**',
    },
  ],
};

const runtimeIsStopped = component('containerd', { host: NODE, status: 'stopped' });
const runtimeRuns = component('containerd', { host: NODE, status: 'running' });

const runtime: Demo = {
  id: 'runtime-off',
  goal: 'Stop containerd, then crash a container',
  cluster,
  setup: deployShop(2),
  controls: [
    componentSwitch('containerd', 'containerd on worker-2', NODE, 'containerd'),
    {
      id: 'crash',
      label: 'Crash the container on worker-2',
      press: [{ kind: 'kill', machine: NODE, unit: 'nginx', signal: 'SIGKILL' }],
      isEnabled: (state) => podsOf(state, NODE).some(({ isRunning }) => isRunning),
    },
  ],
  experiment: [
    move('containerd', 'Stop containerd'),
    move('crash', 'Crash a container'),
    move('containerd', 'Start containerd'),
  ],
  draws: { type: 'nodes', components: ['kubelet', 'containerd'], traffic: ['app'] },
  monitors: ['app'],
  phases: [
    {
      asserts: [runtimeIsStopped, containerIsDown, appMayErr],
      text: '**The container stays down.** The kubelet can’t restart it without a runtime.',
      isGoal: true,
    },
    {
      asserts: [runtimeIsStopped, containerRuns, nodeIsReady(NODE, true)],
      text: '**The container runs on** under its shim, although containerd has stopped.',
      speed: 8,
    },
    {
      asserts: [runtimeIsStopped, containerRuns, nodeIsReady(NODE, false)],
      text: '**The container still runs**, although the kubelet has reported worker-2 as NotReady.',
    },
    {
      asserts: [runtimeRuns, containerIsDown, appMayErr],
      text: '**containerd is running**, so the kubelet can have it start a new container.',
      speed: 3,
    },
    {
      asserts: [runtimeRuns, containerRuns, isCatchingUp],
      text: '**The container is running**, and the kubelet is about to report that.',
      speed: 3,
    },
    {
      asserts: [runtimeRuns, containerRuns],
      text: '**containerd is up**, and the container is running.',
    },
  ],
};

const balancerIsStopped = [apiFails, component('haproxy', { status: 'stopped' })];
const areCutOff = [...balancerIsStopped, none('node', { role: 'worker', isReady: true })];

/** The shop fails afterwards only if kube-proxy reconnects first, as it does after this long. */
const OUTAGE_S = 65;
const CUT_OFF =
  '**Without their heartbeats, the workers turn NotReady.** The shop serves on the old rules.';

const loadBalancer: Demo = {
  id: 'load-balancer-off',
  goal: 'Stop the only load balancer, and watch the clock',
  cluster: 'stacked-3-2',
  setup: deployShop(2),
  controls: [componentSwitch('haproxy', 'HAProxy', 'lb', 'haproxy')],
  experiment: stopThenStart('haproxy', 'the load balancer'),
  draws: { type: 'endpoint', traffic: ['api', 'heartbeat', 'app'] },
  strip: 'app',
  monitors: ['api', 'app'],
  phases: [
    {
      asserts: [
        ...balancerIsStopped,
        exactly(3, 'component', { name: 'kube-apiserver', isWorking: true }),
        some('node', { role: 'worker', isReady: true }),
      ],
      text: '**All three API servers are healthy**, but `kubectl` and the workers can’t reach them.',
      speed: 8,
    },
    { after: ({ seconds }) => seconds < OUTAGE_S, asserts: areCutOff, text: CUT_OFF, speed: 8 },
    { asserts: areCutOff, text: CUT_OFF, isGoal: true },
    {
      after: isOn,
      asserts: [apiMayFail, appMayFail, anyOf(isCatchingUp, requests('app', 'unsettled', 'fails'))],
      text: '**Clients are reconnecting.** The shop can fail until kube-proxy hears that its pods are ready.',
      speed: 4,
    },
    {
      asserts: areReady,
      text: '**`kubectl` and the workers reach the API servers through HAProxy.**',
    },
  ],
};

const scaleDns = (replicas: number): string =>
  `kubectl -n kube-system scale deployment coredns --replicas=${replicas}`;

const dns: Demo = {
  id: 'coredns-off',
  goal: 'Stop CoreDNS',
  cluster,
  setup: [
    ...deployShop(1),
    'kubectl run client --image=busybox -- sleep infinity',
    'kubectl wait --for=condition=Ready pod/client',
  ],
  controls: [{ id: 'coredns', label: 'CoreDNS', off: [scaleDns(0)], on: [scaleDns(2)] }],
  experiment: stopThenStart('coredns', 'CoreDNS'),
  draws: { type: 'dns', traffic: ['name', 'ip'] },
  monitors: ['name', 'ip'],
  phases: [
    {
      after: isOff,
      asserts: [requests('dns', 'works', 'unsettled')],
      text: '**The CoreDNS pods are shutting down.**',
      speed: 4,
    },
    {
      after: isOff,
      asserts: [requests('dns', 'fails')],
      text: '**The client can’t look up `shop`.** The shop is healthy, and its IP address still works.',
      isGoal: true,
    },
    {
      asserts: [requests('dns', 'unsettled', 'fails')],
      text: '**New CoreDNS pods are starting.** Lookups work again once one is ready.',
      speed: 4,
    },
    {
      asserts: [],
      text: '**A pod calls the `shop` Service in two ways.** Only a call by name needs CoreDNS.',
    },
  ],
};

export const stoppingComponents: readonly Demo[] = [apiServer, kubelet, runtime, dns, loadBalancer];
