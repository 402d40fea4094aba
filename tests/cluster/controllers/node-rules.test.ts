import { describe, expect, it } from 'vitest';
import type {
  Lease,
  Node,
  NodeCondition,
  Taint,
  Toleration,
} from '../../../labs/cluster/api/index.ts';
import { conditionTaints } from '../../../labs/cluster/controllers/node-lifecycle/condition-taints.ts';
import {
  nextStep,
  rateFor,
  zoneState,
  type ZoneState,
} from '../../../labs/cluster/controllers/node-lifecycle/disruption.ts';
import { observeHealth } from '../../../labs/cluster/controllers/node-lifecycle/node-health.ts';
import {
  excessTerminated,
  isOnOutOfServiceNode,
} from '../../../labs/cluster/controllers/pod-garbage-collector/rules.ts';
import { secondsTolerated } from '../../../labs/cluster/controllers/taint-eviction/tolerations.ts';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { names, node, pod, secondsAgo } from './objects.ts';

const taint = (key: string): Taint => ({ key, effect: 'NoExecute' });

function tolerate(key: string, tolerationSeconds?: number): Toleration {
  return { key, operator: 'Exists', ...(tolerationSeconds !== undefined && { tolerationSeconds }) };
}

it.each<[string, string[], Toleration[], number | undefined]>([
  ['never without a taint', [], [], undefined],
  ['at once without a toleration', ['a'], [], 0],
  ['at once if one taint is not tolerated', ['a', 'b'], [tolerate('a')], 0],
  [
    'at once if only NoSchedule is tolerated',
    ['a'],
    [{ ...tolerate('a'), effect: 'NoSchedule' }],
    0,
  ],
  ['never without tolerationSeconds', ['a'], [tolerate('a')], undefined],
  ['after tolerationSeconds', ['a'], [tolerate('a', 300)], 300],
  ['at once if tolerationSeconds is negative', ['a'], [tolerate('a', -1)], 0],
  [
    'after the shortest time of several taints',
    ['a', 'b'],
    [tolerate('a', 9), tolerate('b', 60)],
    9,
  ],
  ['by the first toleration that matches', ['a'], [tolerate('a', 60), tolerate('a', 9)], 60],
])('the NoExecute eviction time is: %s', (_rule, keys, tolerations, seconds) => {
  expect(secondsTolerated(keys.map(taint), tolerations)).toBe(seconds);
});

describe('node lifecycle', () => {
  it.each([
    ['Ready', 'True', []],
    ['Ready', 'False', ['not-ready']],
    ['Ready', 'Unknown', ['unreachable']],
    ['MemoryPressure', 'True', ['memory-pressure']],
    ['MemoryPressure', 'Unknown', []],
    ['DiskPressure', 'True', ['disk-pressure']],
    ['PIDPressure', 'True', ['pid-pressure']],
    ['NetworkUnavailable', 'True', ['network-unavailable']],
  ])('the node condition %s=%s gives the NoSchedule taints %j', (type, status, keys) => {
    const taints = keys.map((key) => ({ key: `node.kubernetes.io/${key}`, effect: 'NoSchedule' }));
    expect(conditionTaints({ status: { conditions: [{ type, status }] } } as Node)).toEqual(taints);
  });

  it.each([
    [0, 3, 'Normal'],
    [2, 3, 'Normal'],
    [3, 5, 'PartialDisruption'],
    [3, 6, 'Normal'],
    [11, 20, 'PartialDisruption'],
    [10, 20, 'Normal'],
    [1, 1, 'FullDisruption'],
  ])('a zone with %i of %i nodes down is in state %s', (down, size, state) => {
    const conditions = Array.from({ length: size }, (_, at) => ({
      status: at < down ? 'Unknown' : 'True',
    }));
    expect(zoneState(conditions as NodeCondition[])).toBe(state);
  });

  it.each<[ZoneState, number, number | string]>([
    ['Normal', 3, 10 * SECOND],
    ['FullDisruption', 3, 10 * SECOND],
    ['PartialDisruption', 50, 'never'],
    ['PartialDisruption', 51, 100 * SECOND],
  ])(
    'in a zone in state %s with %i nodes, one node is tainted every %s µs',
    (state, size, rate) => {
      expect(rateFor(state, size)).toBe(rate);
    },
  );

  it.each<[ZoneState, ZoneState, string]>([
    ['Normal', 'FullDisruption', 'enter'],
    ['FullDisruption', 'FullDisruption', 'none'],
    ['FullDisruption', 'Normal', 'exit'],
    ['Normal', 'PartialDisruption', 'adjust'],
  ])(
    'when the only zone goes from %s to %s, the controller’s next step is "%s"',
    (before, now, kind) => {
      expect(nextStep(new Map([['', before]]), new Map([['', now]])).kind).toBe(kind);
    },
  );

  it.each([
    ['a renewed Lease', 5, 20, true],
    ['a status update', 10, 5, true],
    ['no change', 10, 20, false],
    ['an older Lease', 15, 20, false],
  ])(
    '%s counts as a heartbeat (Lease age %i s, status age %i s): %s',
    (_case, leaseAge, statusAge, isHeartbeat) => {
      const ready = (age: number): NodeCondition => ({
        type: 'Ready',
        status: 'True',
        lastHeartbeatTime: secondsAgo(age),
      });
      const before = { ready: ready(20), renewTime: secondsAgo(10), seenUs: 1 };
      const current = { ...node('a'), status: { conditions: [ready(statusAge)] } };
      const lease = { spec: { renewTime: secondsAgo(leaseAge) } } as Lease;
      expect(observeHealth(before, current, lease, { nowUs: 2, wallUs: 2 }).seenUs).toBe(
        isHeartbeat ? 2 : 1,
      );
    },
  );
});

describe('pod garbage collector', () => {
  it.each([
    [true, 'Unknown', 'out-of-service', true],
    [true, 'False', 'out-of-service', true],
    [true, 'True', 'out-of-service', false],
    [true, 'Unknown', 'unreachable', false],
    [false, 'Unknown', 'out-of-service', false],
  ])(
    'given terminating=%s, node Ready=%s and the taint %s, force-deletes the pod: %s',
    (isTerminating, ready, key, expected) => {
      const host = node('worker-1', [taint(`node.kubernetes.io/${key}`)], ready);
      expect(isOnOutOfServiceNode(pod('a', { isTerminating }), host)).toBe(expected);
    },
  );

  it.each([
    [0, []],
    [3, []],
    [2, ['evicted']],
    [1, ['evicted', 'old']],
  ])('with a threshold of %i finished pods, deletes %j', (threshold, expected) => {
    const pods = [
      pod('new', { phase: 'Succeeded', age: 10 }),
      pod('old', { phase: 'Failed', age: 20 }),
      pod('evicted', { phase: 'Failed', age: 1, status: { reason: 'Evicted' } }),
      pod('running'),
    ];
    expect(names(excessTerminated(pods, threshold))).toEqual(expected);
  });
});
