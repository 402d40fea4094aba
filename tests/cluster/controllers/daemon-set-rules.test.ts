import { expect, it } from 'vitest';
import type { DaemonSet, PodTemplate, Taint } from '../../../labs/cluster/api/index.ts';
import { FailureBackoff } from '../../../labs/cluster/controllers/daemonset/failure-backoff.ts';
import { planPods } from '../../../labs/cluster/controllers/daemonset/plan.ts';
import { outdatedPods } from '../../../labs/cluster/controllers/daemonset/rolling.ts';
import {
  placementOn,
  podTemplateOf,
} from '../../../labs/cluster/controllers/daemonset/template.ts';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { names, node, NOW, pod } from './objects.ts';

function template(spec: object = {}): PodTemplate {
  return podTemplateOf({ spec: { template: { spec } } } as DaemonSet, 'new');
}

function affinity(operator: string): object {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'disk', operator, values: ['ssd'] }] }];
  return {
    affinity: {
      nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } },
    },
  };
}

const taint = (effect: Taint['effect'], key = 'gpu'): Taint[] => [{ key, effect }];
const noNetwork = taint('NoSchedule', 'node.kubernetes.io/network-unavailable');

it.each([
  ['a matching nodeSelector', 'run', { nodeSelector: { disk: 'ssd' } }, []],
  ['another nodeSelector', 'remove', { nodeSelector: { disk: 'hdd' } }, []],
  ['matching node affinity', 'run', affinity('In'), []],
  ['other node affinity', 'remove', affinity('NotIn'), []],
  ['another nodeName', 'remove', { nodeName: 'worker-2' }, []],
  ['a NoSchedule taint', 'keep', {}, taint('NoSchedule')],
  ['a NoExecute taint', 'remove', {}, taint('NoExecute')],
  ['a PreferNoSchedule taint', 'run', {}, taint('PreferNoSchedule')],
  ['a tolerated taint', 'run', { tolerations: [{ operator: 'Exists' }] }, taint('NoExecute')],
  ['a cordon', 'run', {}, taint('NoSchedule', 'node.kubernetes.io/unschedulable')],
  ['disk pressure', 'run', {}, taint('NoSchedule', 'node.kubernetes.io/disk-pressure')],
  ['an unreachable node', 'run', {}, taint('NoExecute', 'node.kubernetes.io/unreachable')],
  ['no pod network', 'keep', {}, noNetwork],
  ['no pod network but hostNetwork', 'run', { hostNetwork: true }, noNetwork],
])('given %s, the placement decision for a daemon pod is "%s"', (_case, expected, spec, taints) => {
  expect(placementOn(template(spec), node('worker-1', taints))).toBe(expected);
});

it.each([
  ['creates a missing pod', [], [], { missing: ['worker-1'] }],
  ['waits for a terminating pod', [], [pod('a', { isTerminating: true })], {}],
  ['keeps the oldest duplicate', [], [pod('a', { age: 1 }), pod('b')], { surplus: ['a'] }],
  ['replaces a failed pod', [], [pod('a', { phase: 'Failed' })], { failed: ['a'] }],
  ['deletes a pod that succeeded', [], [pod('a', { phase: 'Succeeded' })], { surplus: ['a'] }],
  [
    'keeps a running pod beside an older failed one',
    [],
    [pod('a', { phase: 'Failed' }), pod('b', { age: 1 })],
    { failed: ['a'] },
  ],
  [
    'deletes an unscheduled pod whose node is gone',
    [],
    [pod('a'), pod('b', { node: '' })],
    { surplus: ['b'] },
  ],
  ['creates nothing under NoSchedule', taint('NoSchedule'), [], {}],
  ['keeps a pod under NoSchedule', taint('NoSchedule'), [pod('a')], { misscheduled: 1 }],
  [
    'deletes a pod under NoExecute',
    taint('NoExecute'),
    [pod('a')],
    { surplus: ['a'], misscheduled: 1 },
  ],
])('a DaemonSet %s', (_rule, taints, pods, expected) => {
  const { failed, missing, misscheduled, surplus } = planPods(
    template(),
    [node('worker-1', taints)],
    pods,
  );
  const actual = { failed: names(failed), missing, misscheduled, surplus: names(surplus) };
  expect(actual).toEqual({ failed: [], missing: [], misscheduled: 0, surplus: [], ...expected });
});

// Each letter is one node's pod: O is old, N is new, lower case means unready, and - means no pod.
it.each([
  [1, 'OOO', ['0']],
  [2, 'OOO', ['0', '1']],
  ['34%', 'OOO', ['0', '1']],
  ['33%', 'OOO', ['0']],
  [1, 'NOO', ['1']],
  [1, 'nOO', []],
  [1, '-OO', []],
  [1, 'Ooo', ['1', '2']],
  [1, 'NNN', []],
])(
  'a DaemonSet update with maxUnavailable %s and the pods %s replaces those at %j',
  (max, nodes, expected) => {
    const updateStrategy = { rollingUpdate: { maxUnavailable: max } };
    const onNode = [...nodes].map((letter, at) => {
      const labels = { 'controller-revision-hash': /n/i.test(letter) ? 'new' : 'old' };
      const own = pod(String(at), { metadata: { labels }, ready: /[A-Z]/.test(letter) && 60 });
      return [String(at), letter === '-' ? [] : [own]] as const;
    });
    const set = { spec: { updateStrategy } } as DaemonSet;
    expect(names(outdatedPods(set, 'new', new Map(onNode), NOW))).toEqual(expected);
  },
);

it('the back-off for failed daemon pods doubles from a second to 15 minutes', () => {
  const backoff = new FailureBackoff();
  let nowUs = 0;
  for (const seconds of [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 900, 900]) {
    expect(backoff.take('worker-1', nowUs)).toBe(0);
    expect(backoff.take('worker-1', nowUs)).toBe(seconds * SECOND);
    nowUs += seconds * SECOND;
  }
  expect(backoff.take('worker-2', nowUs - 1)).toBe(0);
});

it.each([
  [9, []],
  [10, ['old']],
])(
  'a rolling update waits for minReadySeconds of 10: after %i s, it replaces the pods %j',
  (ready, expected) => {
    const onNode = ['new', 'old'].map((name) => {
      const metadata = { labels: { 'controller-revision-hash': name } };
      return [name, [pod(name, { metadata, ready: name === 'new' ? ready : 60 })]] as const;
    });
    const set = { spec: { minReadySeconds: 10 } } as DaemonSet;
    expect(names(outdatedPods(set, 'new', new Map(onNode), NOW + 0.5))).toEqual(expected);
  },
);
