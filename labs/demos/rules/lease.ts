import { between, exactly, none, select, some } from '../../observers/account/facts.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { Button, Demo } from '../demo.ts';
import { deployShop } from '../shop.ts';
import { changeButton, press, withSpeed } from './change.ts';
import { counting, isAtRest, replacingPhases } from './replacing-pods.ts';

const WANTED = 3;
const MANAGER = 'kube-controller-manager';
const LEADER = { name: MANAGER, role: 'leader' } as const;
const STOPPED = { name: MANAGER, status: 'stopped' } as const;
const TAKEOVER = { kind: 'took-over' } as const;

const scale: Button = {
  id: 'scale',
  label: `Scale to 0 pods, and back to ${WANTED}`,
  press: [
    'kubectl scale deployment shop --replicas=0',
    { pauseSeconds: 2 },
    `kubectl scale deployment shop --replicas=${WANTED}`,
  ],
};
const stopLeader: Button = {
  id: 'stop',
  label: 'Stop the leader',
  // The kubelet takes a moment to act, and the wait isn't shown.
  press: ({ scene }) =>
    select(scene, 'component', LEADER)
      .slice(0, 1)
      .flatMap(({ host }) => [{ kind: 'stop', machine: host, unit: MANAGER }, 'sleep 0.25']),
};
const startAgain: Button = {
  id: 'start',
  label: 'Start it again',
  press: ({ scene }) =>
    select(scene, 'component', STOPPED).map(({ host }) => ({
      kind: 'start',
      machine: host,
      unit: MANAGER,
    })),
};
const change = changeButton('lease');

function describeTakeover(scene: Scene): string {
  const { delaySeconds, host } = select(scene, 'event', TAKEOVER).at(-1)!;
  return `**${host} took over after ${delaySeconds} s without a leader.** The original rule waits for 15 s without a renewal.`;
}

function describeCreators(scene: Scene): string {
  const { size } = new Set(select(scene, 'event', { kind: 'created' }).map(({ host }) => host));
  return size === 1 ? 'One leader' : `${size} leaders`;
}

export const lease: Demo = {
  id: 'rule-lease',
  goal: 'Ask for three new pods, with one leader and then with three',
  cluster: 'stacked-3-2',
  setup: deployShop(WANTED),
  controls: [scale, change, stopLeader, startAgain],
  experiment: [press(scale), press(change), { ...press(scale), label: 'Scale down and up again' }],
  // While the leader keeps renewing, every rule that waits at all behaves alike.
  rule: { name: 'lease', trial: [press(stopLeader), press(startAgain), press(scale)] },
  measures: { isShown: ({ subject }) => subject.endsWith('/kube-controller-manager') },
  draws: { type: 'leaders', traffic: ['lease'] },
  phases: [
    ...withSpeed(3, 120, {
      asserts: [none('component', LEADER)],
      text: '**No controller manager leads**, so none acts. The standbys wait until the rule lets one take the Lease.',
    }),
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
      asserts: [exactly(1, 'component', LEADER), some('event', TAKEOVER)],
      text: describeTakeover,
    },
    {
      asserts: [
        exactly(2, 'component', { name: MANAGER, role: 'standby' }),
        ...isAtRest(WANTED),
        none('event', {}),
      ],
      text: '**One controller manager leads.** The other two keep checking its Lease.',
    },
    counting,
  ],
};
