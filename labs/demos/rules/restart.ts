import { between, none, some } from '../../observers/account/facts.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { RESTART_WINDOW_S } from '../../observers/trial-shape.ts';
import type { Button, Demo, Moves } from '../demo.ts';
import { EMPTY_CLUSTER } from '../shop.ts';
import { changeButton, countEvents, formatCount, press } from './change.ts';

/** The original rule allows 3 in a minute. */
const MANY = 10;

const crash: Button = {
  id: 'crash',
  label: 'Run a container that crashes',
  press: [
    'kubectl delete pod shop --ignore-not-found --now',
    `kubectl run shop --image=busybox:1.36 -- sh -c 'exit 1'`,
  ],
};
const change = changeButton('restart');

const hasPod = some('pod', { app: 'shop' });
const isOver = ({ seconds }: Moves): boolean => seconds >= RESTART_WINDOW_S;
const formatRestarts = (scene: Scene): string =>
  formatCount(countEvents(scene, 'restarted'), 'restart');

export const restart: Demo = {
  id: 'rule-restart',
  goal: 'Count a crashing container’s restarts for a minute, with each rule',
  cluster: 'stacked-1-2',
  setup: [EMPTY_CLUSTER, 'kubectl cordon worker-2'],
  controls: [crash, change],
  experiment: [press(crash), { uses: [change.id, crash.id], label: change.label }],
  rule: { name: 'restart', trial: [press(crash)] },
  measures: { isShown: ({ subject }) => subject.includes('shop') },
  draws: { type: 'restarts', traffic: ['status'] },
  phases: [
    {
      after: isOver,
      asserts: [hasPod, between(MANY, Infinity, 'event', { kind: 'restarted' })],
      text: (scene) =>
        `**${formatRestarts(scene)} in one minute**, and it still crashes. Each one costs the node and the API server work.`,
      isEndless: true,
      isGoal: true,
    },
    {
      after: isOver,
      asserts: [hasPod],
      text: (scene) =>
        `**${formatRestarts(scene)} in one minute.** The container spends the rest of the time waiting.`,
      isEndless: true,
    },
    {
      asserts: [hasPod],
      text: '**The container exits as soon as it starts.** The rule says how long the kubelet waits before it tries again.',
      speed: 8,
    },
    {
      asserts: [none('pod', { app: 'shop' })],
      text: '**The kubelet restarts any container that exits.** It has none to run yet.',
    },
  ],
};
