import { between, none, select, some } from '../../observers/account/facts.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { nodeIsReady } from '../common-facts.ts';
import type { Button, Demo } from '../demo.ts';
import { deployShop } from '../shop.ts';
import { changeButton, press, withSpeed } from './change.ts';

const HEALTHY = 'worker-1';
const FAILING = 'worker-2';
/** Enough to show that it keeps happening. */
const MANY = 3;

const powerOff: Button = {
  id: 'off',
  label: `Switch off ${FAILING}`,
  press: [{ kind: 'power-off', machine: FAILING }],
};
const powerOn: Button = {
  id: 'on',
  label: `Switch on ${FAILING}`,
  press: [{ kind: 'power-on', machine: FAILING }],
};
const change = changeButton('lost');

const falseAlarms = (min: number) =>
  between(min, Infinity, 'event', { kind: 'false-alarm', host: HEALTHY });
const isOff = some('host', { name: FAILING, isOn: false });
const DETECTED = { kind: 'detected', host: FAILING } as const;

function describeDetection(scene: Scene): string {
  const { delaySeconds } = select(scene, 'event', DETECTED)[0]!;
  const isEdited = select(scene, 'changedRule', { name: 'lost' }).length > 0;
  const rest = isEdited
    ? 'The original rule waits for 50 s without a heartbeat.'
    : 'Healthy worker-1 is still Ready.';
  return `**worker-2 was marked NotReady ${delaySeconds} s after it lost power.** ${rest}`;
}

export const lost: Demo = {
  id: 'rule-lost',
  goal: 'Switch off one worker, and see which nodes each rule marks NotReady',
  cluster: 'stacked-1-2',
  setup: deployShop(2),
  controls: [powerOff, powerOn, change],
  experiment: [press(powerOff), press(change)],
  rule: { name: 'lost', trial: [press(powerOff), press(powerOn)] },
  measures: {
    // The story is the node that fails, until a rule gives up on the one that doesn't.
    isShown: ({ result, subject }, previous) => {
      if (previous?.subject === HEALTHY) return subject === HEALTHY;
      return subject === FAILING || (subject === HEALTHY && result === true);
    },
  },
  draws: { type: 'heartbeats', traffic: ['heartbeat'] },
  phases: [
    {
      asserts: [falseAlarms(MANY)],
      text: '**Healthy worker-1 keeps being marked NotReady.** The rule gives up on it between two heartbeats.',
      isEndless: true,
      isGoal: true,
    },
    ...withSpeed(4, 60, {
      asserts: [falseAlarms(1)],
      text: '**worker-1 was marked NotReady too**, although it hasn’t missed a heartbeat.',
    }),
    ...withSpeed(8, 120, {
      asserts: [isOff, nodeIsReady(FAILING, true)],
      text: '**worker-2’s heartbeats have stopped**, but the node controller still counts it as Ready.',
    }),
    {
      asserts: [some('event', DETECTED), nodeIsReady(HEALTHY, true)],
      text: describeDetection,
    },
    {
      asserts: [isOff, nodeIsReady(FAILING, false), nodeIsReady(HEALTHY, true)],
      text: '**worker-2 is marked NotReady**, and worker-1 is still Ready.',
    },
    {
      asserts: [none('host', { isOn: false })],
      text: '**A running kubelet sends a heartbeat every 10 seconds.** The node controller checks how old the last one is.',
    },
  ],
};
