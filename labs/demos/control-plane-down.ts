import { exactly, none, some } from '../observers/account/facts.ts';
import { allHostsOn, apiFails, appIsUnsettled, appMayErr, hasStaleRule } from './common-facts.ts';
import { isUsed, nodeIsReady } from './common-facts.ts';
import type { Demo, Phase } from './demo.ts';
import { recovering, resuming } from './quorum-phases.ts';
import { deployShop, podsOf } from './shop.ts';
import { move, offThenOn, powerSwitches } from './switches.ts';

const common = {
  cluster: 'stacked-1-2',
  draws: {
    type: 'nodes',
    components: ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'],
    traffic: ['api', 'app'],
  },
  monitors: ['api', 'app'],
} as const;
const withoutControlPlane = [...deployShop(2), { kind: 'power-off', machine: 'cp-1' }] as const;

const isDown = [apiFails, some('host', { name: 'cp-1', isOn: false })];
const hasLostWorker = some('host', { name: 'worker-2', isOn: false });
const bothPodsRun = exactly(2, 'pod', { app: 'shop', isRunning: true });
const healthy: Phase = {
  asserts: [allHostsOn, bothPodsRun],
  text: '**The control plane and both pods are up.** Each dot is a request.',
};

export const controlPlaneDown: readonly Demo[] = [
  {
    ...common,
    id: 'control-plane-off',
    goal: 'Switch off cp-1, the only control-plane node',
    setup: deployShop(2),
    controls: powerSwitches('cp-1'),
    experiment: offThenOn('cp-1'),
    phases: [
      {
        asserts: [...isDown, bothPodsRun],
        text: '**Both pods keep serving**, although `kubectl` has no API server to talk to.',
        isGoal: true,
      },
      ...recovering(),
      resuming,
      healthy,
    ],
  },
  {
    ...common,
    id: 'container-crash',
    goal: 'Crash a container while the control plane is off',
    setup: withoutControlPlane,
    controls: [
      {
        id: 'crash',
        label: 'Crash the container on worker-2',
        press: [{ kind: 'kill', machine: 'worker-2', unit: 'nginx', signal: 'SIGKILL' }],
        isEnabled: (state) => podsOf(state, 'worker-2').some(({ isRunning }) => isRunning),
      },
    ],
    experiment: [move('crash', 'Crash a container')],
    draws: {
      type: 'nodes',
      components: ['kube-apiserver', 'kubelet', 'containerd'],
      traffic: ['app'],
    },
    phases: [
      {
        asserts: [...isDown, appMayErr, hasStaleRule],
        text: '**The container has crashed**, and the control plane knows nothing about it.',
        speed: 0.4,
      },
      {
        after: isUsed,
        asserts: [...isDown, bothPodsRun],
        text: '**The kubelet on worker-2 restarted the container** by itself.',
        isGoal: true,
      },
      {
        asserts: [...isDown, bothPodsRun],
        text: '**The control plane is off**, and both pods are serving.',
      },
    ],
  },
  {
    ...common,
    id: 'second-failure',
    goal: 'Switch off worker-2 as well',
    setup: withoutControlPlane,
    controls: [{ ...powerSwitches('cp-1')[0]!, startsOff: true }, ...powerSwitches('worker-2')],
    experiment: [move('worker-2', 'Switch off worker-2'), move('cp-1', 'Switch on cp-1')],
    phases: [
      {
        asserts: [...isDown, hasLostWorker, appIsUnsettled],
        text: '**About half of the requests go to the dead pod.** They keep failing until cp-1 is back.',
        isGoal: true,
      },
      {
        asserts: [
          ...isDown,
          appMayErr,
          some('pod', { app: 'shop', node: 'worker-2', isOnDeadNode: false, isRunning: false }),
        ],
        text: '**worker-2 has rebooted**, but its kubelet needs the API server to learn what to run.',
      },
      { asserts: isDown, text: '**The control plane is off**, and the shop is serving.' },
      ...recovering().map((phase) => ({ ...phase, asserts: [...phase.asserts, appMayErr] })),
      {
        asserts: [appIsUnsettled],
        text: '**The control plane is up**, and needs up to a minute to catch up with worker-2.',
        speed: 10,
      },
      {
        asserts: [
          hasLostWorker,
          nodeIsReady('worker-2', false),
          none('rule', { service: 'shop', podNode: 'worker-2' }),
        ],
        text: '**The control plane noticed the dead node**, and took its pod out of rotation.',
      },
      resuming,
      healthy,
    ],
  },
];
