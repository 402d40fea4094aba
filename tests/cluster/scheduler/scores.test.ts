import { expect, it } from 'vitest';
import type { Pod } from '../../../labs/cluster/api/index.ts';
import { decide } from '../../../labs/cluster/scheduler/framework.ts';
import { plugins } from '../../../labs/cluster/scheduler/plugins/index.ts';
import {
  cpuPod,
  cycleOf,
  HOST,
  node,
  pod,
  prefers,
  requires,
  spreadPod,
  taint,
  WEB,
  webPods,
  webTerm,
  ZONE,
  type NodeOptions,
} from './fixtures.ts';

const soft = { taints: [taint('PreferNoSchedule')] };
const has = (amount: number): NodeOptions => ({ pods: webPods(amount) });
const using = (cpu: string, memory: string): Pod => pod({ requests: { cpu, memory } });
const label = (key: string, weight: number): object => ({
  weight,
  preference: { matchExpressions: [{ key, operator: 'Exists' }] },
});
const webWeight = { weight: 10, podAffinityTerm: webTerm() };
const anyway = { whenUnsatisfiable: 'ScheduleAnyway' };
const FIT = 'NodeResourcesFit';
const BALANCE = 'NodeResourcesBalancedAllocation';
const AFFINITY = 'InterPodAffinity';
const SPREAD = 'PodTopologySpread';

it.each<[string, string, Pod, NodeOptions[], number[] | undefined]>([
  [
    FIT,
    'averages the free share of CPU and memory',
    using('1', '1Gi'),
    [{}, { pods: [using('1', '1Gi')] }],
    [62, 25],
  ],
  [FIT, 'assumes 100m and 200Mi without requests', pod(), [{}], [95]],
  [FIT, 'assumes them for each container', pod({ containers: [{}, {}] }), [{}], [90]],
  [FIT, 'keeps an explicit zero', using('0', '0'), [{}], [100]],
  [
    BALANCE,
    'rewards a pod that evens out a node',
    using('1', '0'),
    [{}, { pods: [using('0', '2Gi')] }],
    [62, 87],
  ],
  [BALANCE, 'is neutral for a balanced pod', using('1', '2Gi'), [{}], [75]],
  [BALANCE, 'skips a BestEffort pod', pod(), [{}], undefined],
  ['TaintToleration', 'avoids PreferNoSchedule', pod(), [soft, {}], [0, 100]],
  [
    'TaintToleration',
    'ignores a tolerated taint',
    pod({ tolerations: soft.taints }),
    [soft, {}],
    [100, 100],
  ],
  [
    'NodeAffinity',
    'adds the weights of matching terms',
    pod(prefers('nodeAffinity', label('x', 30), label('y', 10))),
    [{ labels: { x: '', y: '' } }, { labels: { y: '' } }, {}],
    [100, 25, 0],
  ],
  [
    AFFINITY,
    'attracts by the number of matching pods',
    pod(prefers('podAffinity', webWeight)),
    [has(2), has(1), {}],
    [100, 50, 0],
  ],
  [
    AFFINITY,
    'repels for anti-affinity',
    pod(prefers('podAntiAffinity', webWeight)),
    [has(1), {}],
    [0, 100],
  ],
  [
    AFFINITY,
    'honours preferences of existing pods',
    pod({ labels: WEB }),
    [{ pods: [pod(prefers('podAntiAffinity', webWeight))] }, {}],
    [0, 100],
  ],
  [
    AFFINITY,
    'is attracted by required affinity of existing pods',
    pod({ labels: WEB }),
    [{ pods: [pod(requires('podAffinity', webTerm()))] }, {}],
    [100, 0],
  ],
  [SPREAD, 'prefers emptier domains', spreadPod(anyway), [has(2), has(1), {}], [0, 33, 100]],
  [
    SPREAD,
    'cares less with a larger maxSkew',
    spreadPod({ ...anyway, maxSkew: 4 }),
    [has(1), {}],
    [75, 100],
  ],
  [
    SPREAD,
    'gives a node without the key nothing',
    spreadPod({ ...anyway, topologyKey: ZONE }),
    [{ labels: { [ZONE]: 'x' } }, {}],
    [100, 0],
  ],
  [SPREAD, 'spreads replicas by default', pod({ labels: WEB }), [has(1), {}], [66, 100]],
  [SPREAD, 'drops the default for a pod with constraints', spreadPod(), [has(1), {}], undefined],
])('the %s score plugin %s', (name, _, incoming, options, expected) => {
  const nodes = options.map((one, at) => node(`n${at}`, one));
  const plugin = plugins.find((one) => one.name === name)!;
  expect(plugin.judge(cycleOf(incoming, nodes, { siblings: WEB })).score?.(nodes)).toEqual(
    expected,
  );
});

it('weighs the plugins as the default profile does', () => {
  const scoring = plugins.filter(({ weight }) => weight > 0);
  expect(Object.fromEntries(scoring.map(({ name, weight }) => [name, weight]))).toEqual({
    TaintToleration: 3,
    NodeAffinity: 2,
    [SPREAD]: 2,
    [AFFINITY]: 2,
    [FIT]: 1,
    [BALANCE]: 1,
  });
});

it.each<[string, Pod, NodeOptions, string[]]>([
  ['the emptier node wins', cpuPod('100m'), { pods: [cpuPod('1')] }, ['b']],
  ['equal nodes tie', pod(), {}, ['a', 'b']],
  [
    'a soft taint outweighs node affinity',
    pod(prefers('nodeAffinity', label('x', 1))),
    { ...soft, labels: { x: '', [HOST]: 'a' } },
    ['b'],
  ],
  [
    'node affinity outweighs free room',
    pod(prefers('nodeAffinity', label('x', 1))),
    { labels: { x: '' }, pods: [using('2', '4Gi')] },
    ['a'],
  ],
])('when all scores are added up, %s', (_, incoming, first, expected) => {
  const { best } = decide(cycleOf(incoming, [node('a', first), node('b')]));
  expect(best.map(({ name }) => name)).toEqual(expected);
});
