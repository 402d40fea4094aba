import { hasQuorum } from '../observers/account/facts.ts';
import { isUnused, isUsed } from './common-facts.ts';
import type { Action, Button, Demo, DemoState } from './demo.ts';
import { move } from './switches.ts';

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];

const common = {
  cluster: 'etcd-3',
  setup: ['etcdctl member list'],
  draws: { type: 'inside', query: { view: 'etcd' } },
} as const;

/** The host of the leader with the highest term. */
export function findEtcdLeader({ scene }: DemoState): string | undefined {
  const leaders = scene.machines.flatMap(({ name, pods, units }) =>
    [...units, ...pods].flatMap(({ etcd }) => (etcd?.role === 'leader' ? { name, ...etcd } : [])),
  );
  return leaders.sort((a, b) => b.term - a.term)[0]?.name;
}

const followers = (state: DemoState): string[] =>
  MEMBERS.filter((host) => host !== findEtcdLeader(state));
const put = (host: string | undefined, color: string): Action =>
  `ETCDCTL_ENDPOINTS=${host}:2379 etcdctl put color ${color}`;

/** A button that is enabled only for the `turn`th use of the demo's controls. */
const inTurn = (turn: number, button: Button): Button => ({
  ...button,
  isEnabled: ({ used }) => used.length === turn - 1,
});

const write: Button = {
  id: 'write',
  label: 'Write a value',
  press: (state) => [put(findEtcdLeader(state), 'blue'), 'sleep 1'],
};

export const etcdSplitBrain: readonly Demo[] = [
  {
    ...common,
    id: 'raft-write',
    keySteps: ['proposal', 'append', 'confirm', 'commit'],
    goal: 'Write a value, and follow it',
    controls: [write],
    experiment: [move(write.id, write.label)],
    phases: [
      { after: isUsed, asserts: [hasQuorum(true)], text: '', isGoal: true },
      {
        after: isUnused,
        asserts: [hasQuorum(true)],
        text: 'Each row is one member’s log. You haven’t written anything yet.',
      },
    ],
  },
  {
    ...common,
    id: 'raft-election',
    keySteps: ['fault', 'timeout', 'campaign', 'elected'],
    goal: 'Switch off the leader, and see who takes over',
    controls: [
      inTurn(1, {
        id: 'leader',
        label: 'Switch off the leader',
        press: (state) => [{ kind: 'power-off', machine: findEtcdLeader(state)! }, 'sleep 4'],
      }),
    ],
    experiment: [move('leader', 'Switch off the leader')],
    phases: [
      { after: isUsed, asserts: [hasQuorum(true)], text: '', isGoal: true },
      {
        after: isUnused,
        asserts: [hasQuorum(true)],
        text: 'The leader sends a heartbeat to each follower every 100 ms.',
      },
    ],
  },
  {
    ...common,
    id: 'raft-partition',
    keySteps: ['proposal', 'append', 'elected', 'step-down', 'follow'],
    goal: 'Try to cause a split brain',
    controls: [
      inTurn(1, {
        id: 'red',
        label: 'Cut off the leader, and write `color=red`',
        press: (state) => [
          ...followers(state).map((to): Action => ({
            kind: 'cut',
            from: findEtcdLeader(state)!,
            to,
          })),
          put(findEtcdLeader(state), 'red'),
          'sleep 1',
        ],
      }),
      inTurn(2, {
        id: 'green',
        label: 'Write `color=green`',
        press: (state) => [put(findEtcdLeader(state), 'green'), 'sleep 1'],
      }),
      inTurn(3, {
        id: 'restore',
        label: 'Reconnect',
        press: [
          ...MEMBERS.map((from, at): Action => ({ kind: 'mend', from, to: MEMBERS.at(at - 1)! })),
          'sleep 4',
        ],
      }),
    ],
    experiment: [
      move('red', 'Cut off the leader, and write `red`'),
      move('green', 'Write `green`'),
      move('restore', 'Reconnect'),
    ],
    phases: [
      {
        after: ({ used }) => used.length === 3,
        asserts: [hasQuorum(true)],
        text: '',
        isGoal: true,
      },
      {
        after: ({ used }) => used.length === 2,
        asserts: [hasQuorum(true)],
        text: 'The old leader still has `red` in its log.',
      },
      {
        after: ({ used }) => used.length === 1,
        asserts: [hasQuorum(true)],
        text: 'The client never got an OK for `red`.',
      },
      { after: isUnused, asserts: [hasQuorum(true)], text: 'All three members have the same log.' },
    ],
  },
];
