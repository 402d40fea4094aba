import { describe, expect, it } from 'vitest';
import type { Pod, PodDisruptionBudget } from '../../../labs/cluster/api/index.ts';
import { findBudgetViolators } from '../../../labs/cluster/scheduler/budgets.ts';
import { decide } from '../../../labs/cluster/scheduler/framework.ts';
import type { NodeInfo } from '../../../labs/cluster/scheduler/node-info.ts';
import { findVictims } from '../../../labs/cluster/scheduler/preemption.ts';
import { cpuPod, cycleOf, node, requires, WEB, webTerm, type PodOptions } from './fixtures.ts';

function running(name: string, cpu: string, priority: number, rest: PodOptions = {}): Pod {
  return cpuPod(cpu, { name, priority, ...rest });
}

function budget(disruptionsAllowed: number, rest: object = {}): PodDisruptionBudget {
  const spec = { selector: { matchLabels: WEB } };
  return {
    metadata: { namespace: 'default' },
    spec,
    status: { disruptionsAllowed },
    ...rest,
  } as unknown as PodDisruptionBudget;
}

function preempt(
  incoming: Pod,
  nodes: NodeInfo[],
  nominatedNode = '',
): ReturnType<typeof findVictims> {
  const cycle = cycleOf(incoming, nodes);
  return findVictims(cycle, decide(cycle).rejections, [budget(0)], nominatedNode);
}

function victimsOf(incoming: Pod, ...podsByNode: Pod[][]): string {
  const result = preempt(
    incoming,
    podsByNode.map((pods, at) => node(`n${at}`, { pods })),
  );
  return 'victims' in result
    ? result.victims.map(({ metadata }) => metadata.name).join()
    : result.message;
}

const vip = (cpu: string, rest?: PodOptions): Pod => running('vip', cpu, 100, rest);
const since = (year: number): PodOptions => ({ status: { startTime: `${year}-01-01T00:00:00Z` } });
const guarded = { labels: WEB };

describe('preemption victims on a node', () => {
  it.each<[string, Pod, Pod[], string]>([
    ['have a lower priority', vip('1'), [running('a', '2', 99)], 'a'],
    [
      'never have an equal priority',
      vip('1'),
      [running('a', '2', 100)],
      '0/1 nodes are available: 1 No preemption victims found for incoming pod.',
    ],
    [
      'are as few as needed, lowest priority first',
      vip('1'),
      [running('a', '1', 1), running('b', '1', 2)],
      'a',
    ],
    ['are all of them if needed', vip('2'), [running('a', '1', 1), running('b', '1', 2)], 'b,a'],
    [
      'exclude a pod that would not free enough',
      vip('1'),
      [running('a', '100m', 1), running('b', '1900m', 2)],
      'b',
    ],
    [
      'are the newer of two equals',
      vip('1'),
      [running('a', '1', 1, since(2026)), running('b', '1', 1, since(2025))],
      'a',
    ],
    [
      'are unstarted before started',
      vip('1'),
      [running('a', '1', 1), running('b', '1', 1, since(2025))],
      'a',
    ],
    [
      'exclude a pod with a budget if possible',
      vip('1'),
      [running('a', '1', 1, guarded), running('b', '1', 2)],
      'b',
    ],
    ['include it otherwise', vip('1'), [running('a', '2', 1, guarded)], 'a'],
    [
      'can be chosen for anti-affinity',
      vip('0', requires('podAntiAffinity', webTerm())),
      [running('a', '0', 1, guarded), running('b', '0', 1)],
      'a',
    ],
    [
      "give the filter's reason if they are not enough",
      vip('2'),
      [running('a', '1', 1), running('b', '1', 100)],
      '0/1 nodes are available: 1 Insufficient cpu.',
    ],
    [
      'are not sought on a node that is too small',
      vip('3'),
      [running('a', '1', 1)],
      '0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
    ],
    [
      'are not sought with preemptionPolicy Never',
      vip('1', { preemptionPolicy: 'Never' }),
      [running('a', '2', 1)],
      'not eligible due to preemptionPolicy=Never.',
    ],
  ])('%s', (_, incoming, pods, expected) => {
    expect(victimsOf(incoming, pods)).toBe(expected);
  });
});

describe('the node chosen for preemption', () => {
  const pair = (first: number, second: number): Pod[] => [
    running('a', '1', first),
    running('b', '1', second),
  ];
  it.each<[string, Pod[], Pod[], string]>([
    ['violates the fewest budgets', [running('x', '2', 1, guarded)], pair(9, 8), 'a,b'],
    ['has the lowest top priority', [running('x', '2', 9)], pair(8, 7), 'a,b'],
    [
      'has the lowest sum of priorities',
      [running('x', '1', 9), running('y', '1', 8)],
      pair(9, 7),
      'a,b',
    ],
    [
      'has fewer victims, even with negative priorities',
      pair(-5, -5),
      [running('x', '2', -5)],
      'x',
    ],
    [
      'has the victim that started last',
      [running('x', '2', 1, since(2025))],
      [running('y', '2', 1, since(2026))],
      'y',
    ],
  ])('%s', (_, worse, better, expected) => {
    expect([victimsOf(vip('2'), worse, better), victimsOf(vip('2'), better, worse)]).toEqual([
      expected,
      expected,
    ]);
  });
});

describe('a nominated pod', () => {
  const leaving = (reason: string, deletionTimestamp?: string): PodOptions => ({
    metadata: { deletionTimestamp },
    status: { conditions: [{ type: 'DisruptionTarget', status: 'True', reason }] },
  });
  const preempted = leaving('PreemptionByScheduler', 'now');
  const waits = {
    message: 'not eligible due to a terminating pod on the nominated node.',
    keepsNomination: true,
  };
  it.each<[string, Pod, boolean, object]>([
    ['waits while its victim terminates', running('x', '2', 1, preempted), false, waits],
    [
      'does not wait for an eviction',
      running('x', '2', 1, leaving('EvictionByEvictionAPI', 'now')),
      false,
      { node: 'b' },
    ],
    [
      'does not wait for a victim that was never deleted',
      running('x', '2', 1, leaving('PreemptionByScheduler')),
      false,
      { node: 'b' },
    ],
    [
      'does not wait for a pod it could not preempt',
      running('x', '2', 100, preempted),
      false,
      { node: 'b' },
    ],
    ['does not wait for a cordoned node', running('x', '2', 1, preempted), true, { node: 'b' }],
  ])('%s', (_, other, unschedulable, expected) => {
    const nodes = [
      node('a', { pods: [other], unschedulable }),
      node('b', { pods: [running('y', '2', 0)] }),
    ];
    expect(preempt(vip('2'), nodes, 'a')).toMatchObject(expected);
  });

  it('loses its nomination when no node is a candidate', () => {
    const nodes = [node('a', { pods: [running('x', '2', 200)] })];
    expect(preempt(vip('2'), nodes, 'a')).toMatchObject({ keepsNomination: false });
  });
});

it.each<[string, PodDisruptionBudget, string]>([
  ['protects every pod at zero', budget(0), 'a,b'],
  ['spares as many as it allows', budget(1), 'b'],
  ['protects none if it allows all', budget(2), ''],
  [
    'does not count a granted eviction again',
    budget(0, { status: { disruptionsAllowed: 1, disruptedPods: { a: 'now' } } }),
    '',
  ],
  ['stays in its namespace', budget(0, { metadata: { namespace: 'x' } }), ''],
  ['matches nothing with an empty selector', budget(0, { spec: { selector: {} } }), ''],
])('a PodDisruptionBudget %s', (_, one, expected) => {
  const pods = ['a', 'b'].map((name) => running(name, '1', 0, guarded));
  expect([...findBudgetViolators(pods, [one])].map(({ metadata }) => metadata.name).join()).toBe(
    expected,
  );
});
