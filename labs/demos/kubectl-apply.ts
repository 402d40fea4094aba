import { exactly, none } from '../observers/account/facts.ts';
import { component, isUsed } from './common-facts.ts';
import type { Button, Demo } from './demo.ts';
import { EMPTY_CLUSTER, podsOf, shopManifest } from './shop.ts';
import { move } from './switches.ts';

const cluster = 'stacked-1-2';
const scheduler = { machine: 'cp-1', unit: 'kube-scheduler' };

const isRunning = exactly(1, 'pod', { app: 'shop', isServing: true });
const hasNoScheduler = component('kube-scheduler', { status: 'stopped' });

const apply: Button = {
  id: 'apply',
  label: 'Run `kubectl apply -f shop.yaml`',
  press: ['kubectl apply -f shop.yaml', 'sleep 8'],
  isEnabled: ({ used }) => !used.includes('apply'),
};

const run = move(apply.id, 'Run `kubectl apply`');

export const kubectlApply: readonly Demo[] = [
  {
    id: 'apply',
    goal: 'Apply a Deployment, and follow it',
    cluster,
    setup: [EMPTY_CLUSTER, shopManifest(1)],
    controls: [apply],
    experiment: [run],
    draws: { type: 'trace' },
    phases: [
      { asserts: [isRunning], text: '', isGoal: true },
      {
        asserts: [none('pod', { app: 'shop' })],
        text: 'The cluster has no pods yet. `shop.yaml` asks for one.',
      },
    ],
  },
  {
    id: 'apply-without-scheduler',
    goal: 'Apply it with the scheduler stopped, then start the scheduler',
    cluster,
    setup: [EMPTY_CLUSTER, shopManifest(1), { kind: 'stop', ...scheduler }, 'sleep 5'],
    controls: [
      apply,
      {
        id: 'scheduler',
        label: 'Start the scheduler',
        press: [{ kind: 'start', ...scheduler }, 'sleep 30'],
        isEnabled: ({ used }) => used.length === 1,
      },
    ],
    experiment: [run, move('scheduler', 'Start the scheduler')],
    draws: { type: 'trace' },
    phases: [
      { asserts: [isRunning], text: 'You didn’t have to apply it again.', isGoal: true },
      {
        after: (moves) => isUsed(moves) && !moves.hasFailed,
        asserts: [],
        text: '`kubectl` has already reported success.',
      },
      { asserts: [hasNoScheduler], text: 'The scheduler is stopped. Will `kubectl apply` fail?' },
    ],
  },
  {
    id: 'reconcile',
    goal: 'Delete the pod, and see who reacts',
    cluster,
    setup: [EMPTY_CLUSTER, shopManifest(1), 'kubectl apply -f shop.yaml', 'sleep 8'],
    controls: [
      {
        id: 'delete',
        label: 'Delete the pod',
        press: (state) => [`kubectl delete pod ${podsOf(state).at(-1)!.name}`, 'sleep 5'],
      },
    ],
    experiment: [move('delete', 'Delete the pod')],
    draws: { type: 'trace' },
    phases: [
      { after: isUsed, asserts: [isRunning], text: '', isGoal: true },
      { asserts: [isRunning], text: 'The Deployment wants one pod, and has one.' },
    ],
  },
];
