import { between, exactly, none, select } from '../../observers/account/facts.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { Button, Demo } from '../demo.ts';
import { deployShop } from '../shop.ts';
import { changeButton, press } from './change.ts';
import { counting, isAtRest, replacingPhases } from './replacing-pods.ts';

const WANTED = 3;
const LEADER = { name: 'kube-controller-manager', role: 'leader' } as const;

const scale: Button = {
  id: 'scale',
  label: `Scale to 0 pods, and back to ${WANTED}`,
  press: [
    'kubectl scale deployment shop --replicas=0',
    { pauseSeconds: 2 },
    `kubectl scale deployment shop --replicas=${WANTED}`,
  ],
};
const change = changeButton('lease');

function describeCreators(scene: Scene): string {
  const { size } = new Set(select(scene, 'event', { kind: 'created' }).map(({ host }) => host));
  return size === 1 ? 'One leader' : `${size} leaders`;
}

export const lease: Demo = {
  id: 'rule-lease',
  goal: 'Ask for three new pods, with one leader and then with three',
  cluster: 'stacked-3-2',
  setup: deployShop(WANTED),
  controls: [scale, change],
  experiment: [press(scale), press(change), { ...press(scale), label: 'Scale down and up again' }],
  rule: { name: 'lease', trial: [press(scale)] },
  measures: { isShown: ({ subject }) => subject.endsWith('/kube-controller-manager') },
  draws: { type: 'leaders', traffic: ['lease'] },
  phases: [
    // With several leaders, the Lease keeps changing hands.
    ...replacingPhases(WANTED, describeCreators).map((phase) =>
      phase.isGoal ? { ...phase, isEndless: true as const } : phase,
    ),
    {
      asserts: [between(2, 3, 'component', LEADER), ...isAtRest(WANTED)],
      text: (scene) =>
        `**${select(scene, 'component', LEADER).length} controller managers each believe that they lead**, and keep taking the Lease from each other.`,
      isEndless: true,
    },
    {
      asserts: [exactly(1, 'component', LEADER), ...isAtRest(WANTED), none('event', {})],
      text: '**One controller manager leads.** The other two keep checking its Lease.',
    },
    counting,
  ],
};
