import { anyOf, between, exactly, holdAll, none, some } from '../observers/account/facts.ts';
import { appMayErr, isUnused, nodeIsReady } from './common-facts.ts';
import { listActions } from './demo.ts';
import type { Action, Button, Demo, Phase, Switch } from './demo.ts';
import { deployShop, EMPTY_CLUSTER } from './shop.ts';
import { move, powerSwitches } from './switches.ts';

const NODE = 'worker-2';
const TAINT = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute';

const common = {
  cluster: 'stacked-1-2',
  draws: {
    type: 'nodes',
    components: ['kube-apiserver', 'kube-controller-manager', 'kubelet'],
    traffic: ['heartbeat', 'app'],
    podPlaces: 2,
    note: 'eviction',
  },
  experiment: [move(NODE, `Switch off ${NODE}`)],
} as const;
const power = powerSwitches(NODE)[0]!;

const APPS = ['shop', 'db'];
const isOn = some('host', { name: NODE, isOn: true });
const isOff = some('host', { name: NODE, isOn: false });
const isTainted = some('node', { name: NODE, isOutOfService: true });
const isUntainted = none('node', { isOutOfService: true });
const isEvicted = some('pod', { app: APPS, node: NODE, isTerminating: true });
const keepsPod = some('pod', { app: APPS, node: NODE, isTerminating: false });
const SERVING = { app: APPS, node: 'worker-1', isServing: true };

/**
 * The phases that don't depend on what kind of workload it is.
 *
 * @param speed the speed while the toleration runs out
 * @param users what the workload's users may see, if it has any
 */
function untilEviction(tolerationSeconds: number, speed: number, users = [appMayErr]): Phase[] {
  return [
    {
      asserts: [isOn, ...users, anyOf(nodeIsReady(NODE, false), isEvicted)],
      text: '**worker-2 is booting.**',
      speed: 6,
    },
    {
      after: isUnused,
      asserts: [none('node', { isReady: false })],
      text: '**Each kubelet sends a heartbeat every 10 seconds.**',
    },
    {
      asserts: [isOn, ...users, keepsPod],
      text: '**worker-2 returned in time**, so its pod starts again there, and nothing is replaced.',
    },
    {
      asserts: [none('pod', { app: APPS, node: NODE }), anyOf(isOn, isUntainted)],
      text: '**worker-2 has no pods now**, because pods don’t move back.',
    },
    {
      asserts: [isOff, ...users, nodeIsReady(NODE, true)],
      text: '**Its heartbeats have stopped**, but the API still lists worker-2 as Ready.',
      speed: 8,
    },
    {
      asserts: [isOff, ...users, nodeIsReady(NODE, false), keepsPod],
      text: `**worker-2 is NotReady.** Kubernetes waits ${tolerationSeconds} seconds in case it returns.`,
      milestone: 'Node is NotReady',
      speed,
    },
  ];
}

const replacement: Phase[] = [
  {
    asserts: [isEvicted, between(0, 1, 'pod', SERVING)],
    text: '**The pod was evicted**, so its Deployment is starting a new one.',
    milestone: 'Pod is evicted',
    speed: 1.5,
  },
  {
    asserts: [isEvicted, exactly(2, 'pod', SERVING)],
    text: '**A new pod is serving on worker-1.** The evicted one stays `Terminating` until its node returns.',
    milestone: 'New pod is ready',
    isGoal: true,
  },
];

const SHORT_TOLERATION = `      tolerations:
      - key: node.kubernetes.io/unreachable
        operator: Exists
        effect: NoExecute
        tolerationSeconds: 30
`;

const database: Action = {
  path: '/root/db.yaml',
  text: `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
      - name: db
        image: nginx
`,
};

const untaintingPower: Switch = {
  ...power,
  on: (state) => [
    ...listActions(power.on, state),
    ...(holdAll(state.scene, [isTainted]) ? [`kubectl taint node ${NODE} ${TAINT}-`] : []),
  ],
};

const taint: Button = {
  id: 'taint',
  label: 'Mark the node out of service',
  press: [`kubectl taint node ${NODE} ${TAINT}`],
  isEnabled: ({ scene }) => holdAll(scene, [isOff, isEvicted, isUntainted]),
};

export const deadNode: readonly Demo[] = [
  {
    ...common,
    id: 'dead-node',
    goal: 'Switch off worker-2, and watch the clock',
    setup: deployShop(2),
    controls: [power],
    monitors: ['app'],
    strip: 'app',
    phases: [...untilEviction(300, 45), ...replacement],
  },
  {
    ...common,
    id: 'short-toleration',
    goal: 'Switch off worker-2, with a toleration of 30 seconds',
    setup: deployShop(2, SHORT_TOLERATION),
    controls: [power],
    monitors: ['app'],
    strip: 'app',
    phases: [...untilEviction(30, 6), ...replacement],
  },
  {
    ...common,
    id: 'stateful-pod',
    goal: 'Switch off worker-2, then get db-0 running again',
    setup: [
      EMPTY_CLUSTER,
      database,
      'kubectl cordon worker-1',
      'kubectl apply -f db.yaml',
      'kubectl rollout status statefulset/db',
      'kubectl uncordon worker-1',
    ],
    controls: [untaintingPower, taint],
    experiment: [...common.experiment, move(taint.id, taint.label)],
    draws: { ...common.draws, traffic: ['heartbeat'], podPlaces: 1 },
    phases: [
      ...untilEviction(300, 60, []),
      {
        asserts: [isEvicted, isUntainted],
        text: '**db-0 is stuck.** It was evicted, but nothing confirms that it has stopped, so it won’t be replaced.',
        milestone: 'Pod is evicted',
      },
      {
        asserts: [isTainted, none('pod', SERVING)],
        text: '**You’ve declared worker-2 dead**, so Kubernetes can delete the old pod.',
        speed: 5,
      },
      {
        asserts: [isTainted, some('pod', SERVING)],
        text: '**A new db-0 is running on worker-1**, but only because you stepped in.',
        milestone: 'New pod is ready',
        isGoal: true,
      },
    ],
  },
];
