import { exactly, none, some } from '../observers/account/facts.ts';
import { appIsUnsettled, appSeesErrors, component, hasStaleRule } from './common-facts.ts';
import { isOff, isOn, isUnused, isUsed } from './common-facts.ts';
import type { Demo, DemoState, Switch } from './demo.ts';
import { deployShop, PAGE, podsOf, READINESS_PROBE, SHOP_PORT } from './shop.ts';
import { move } from './switches.ts';

const cluster = 'stacked-1-2';
const request = `curl worker-1:${SHOP_PORT}`;
const proxy = { kind: 'kill', machine: 'worker-1', unit: 'kube-proxy' } as const;

const remotePod = (state: DemoState) => podsOf(state, 'worker-2').at(-1);
const REMOTE_RULE = { service: 'shop', node: 'worker-1', podNode: 'worker-2' };
const isUnrouted = [none('rule', REMOTE_RULE), some('pod', { app: 'shop', isReady: false })];
const hasBothRules = exactly(2, 'rule', { service: 'shop', node: 'worker-1', isLive: true });
const isFrozen = component('kube-proxy', { host: 'worker-1', status: 'frozen' });
const isWorking = component('kube-proxy', { host: 'worker-1', isWorking: true });

const health: Switch = {
  id: 'health',
  label: 'Health of the pod on worker-2',
  off: (state) => [`kubectl exec ${remotePod(state)!.name} -- mv ${PAGE} /tmp/`],
  on: (state) => [`kubectl exec ${remotePod(state)!.name} -- mv /tmp/index.html ${PAGE}`],
};

export const requestToPod: readonly Demo[] = [
  {
    id: 'unready-pod',
    goal: 'Make one pod unhealthy, and watch the rules',
    cluster,
    setup: deployShop(2, READINESS_PROBE),
    controls: [health],
    experiment: [move(health.id, 'Make a pod unhealthy'), move(health.id, 'Fix the pod')],
    draws: { type: 'service', traffic: ['app'], podPlaces: 2 },
    monitors: ['app'],
    phases: [
      {
        after: isOff,
        asserts: [appIsUnsettled, some('rule', REMOTE_RULE)],
        text: '**The pod returns errors**, but gets traffic until its probe has failed three times.',
        speed: 2,
      },
      {
        after: isOff,
        asserts: isUnrouted,
        text: '**The pod isn’t ready**, so kube-proxy on each node has removed it from the rules.',
        isGoal: true,
      },
      { after: isOn, asserts: isUnrouted, text: '**The pod is waiting for its next probe.**' },
      {
        asserts: [hasBothRules],
        text: '**Both pods are ready**, so kube-proxy has written a rule for each.',
      },
    ],
  },
  {
    id: 'frozen-proxy',
    goal: 'Freeze kube-proxy, then replace a pod',
    cluster,
    setup: deployShop(2),
    controls: [
      {
        id: 'proxy',
        label: 'kube-proxy on worker-1',
        off: [{ ...proxy, signal: 'SIGSTOP' }],
        on: [{ ...proxy, signal: 'SIGCONT' }],
      },
      {
        id: 'replace',
        label: 'Replace a pod',
        press: (state) => [`kubectl delete pod ${podsOf(state).at(-1)!.name} --wait=false`],
        isEnabled: (state) => podsOf(state).every(({ isReady }) => isReady),
      },
    ],
    experiment: [
      move('proxy', 'Freeze kube-proxy'),
      move('replace', 'Replace a pod'),
      move('proxy', 'Unfreeze kube-proxy'),
    ],
    draws: { type: 'service', traffic: ['app'], podPlaces: 3 },
    monitors: ['app'],
    phases: [
      {
        asserts: [isFrozen, hasStaleRule, appSeesErrors],
        text: '**Requests go to a deleted pod**, because nothing updates worker-1’s rules.',
        isGoal: true,
      },
      {
        asserts: [isFrozen],
        text: '**Requests still work.** kube-proxy is frozen, but its rules are still in the kernel.',
      },
      {
        after: ({ used }) => used.includes('replace'),
        asserts: [isWorking, none('rule', { service: 'shop', isLive: false })],
        text: '**kube-proxy has caught up.** Its rules follow the pods that are ready now.',
      },
      {
        asserts: [isWorking],
        text: '**kube-proxy keeps worker-1’s rules up to date**, and the kernel follows them.',
      },
    ],
  },
  {
    id: 'service-rules',
    goal: 'Send a request, and follow it',
    cluster,
    setup: [...deployShop(2), request],
    controls: [{ id: 'request', label: 'Send a request', press: [request, 'sleep 1'] }],
    experiment: ['Send a request', 'Send another', 'Send a third', 'Send a fourth'].map((label) =>
      move('request', label),
    ),
    draws: { type: 'inside', query: { view: 'rules' } },
    phases: [
      { after: isUsed, asserts: [], text: '', isGoal: true },
      { after: isUnused, asserts: [], text: 'This is the path that the previous request took.' },
    ],
  },
];
