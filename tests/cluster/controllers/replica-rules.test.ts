import { describe, expect, it } from 'vitest';
import type { Deployment, ReplicaSet } from '../../../labs/cluster/api/index.ts';
import { Expectations } from '../../../labs/cluster/client/controller/expectations.ts';
import {
  isActive,
  isAvailable,
  choosePodsToDelete,
} from '../../../labs/cluster/client/pod-control/index.ts';
import {
  rolloutLimitsOf,
  nextSizeOf,
} from '../../../labs/cluster/controllers/deployment/replica-counts.ts';
import {
  scaleDownOld,
  scaleProportionally,
} from '../../../labs/cluster/controllers/deployment/scaling.ts';
import {
  countStatus,
  hasProgressed,
  isComplete,
  secondsUntilDeadline,
} from '../../../labs/cluster/controllers/deployment/status.ts';
import { MINUTE, type Process } from '../../../labs/cluster/kernel/index.ts';
import { names, NOW, pod, secondsAgo, type PodFacts } from './objects.ts';

type Share = number | string;

function deployment(replicas: number, maxSurge: Share, maxUnavailable: Share): Deployment {
  const strategy = { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } };
  const spec = { replicas, strategy, progressDeadlineSeconds: 600 };
  return { metadata: { generation: 2 }, spec } as Deployment;
}

function replicaSet(replicas: number, availableReplicas = replicas, max = 0): ReplicaSet {
  const annotations: object = { 'deployment.kubernetes.io/max-replicas': String(max) };
  return {
    metadata: { annotations },
    spec: { replicas },
    status: { replicas, availableReplicas },
  } as ReplicaSet;
}

const cost = (value: number): PodFacts => ({
  metadata: { annotations: { 'controller.kubernetes.io/pod-deletion-cost': String(value) } },
});
const restarts = (restartCount: number): PodFacts => ({
  status: { containerStatuses: [{ restartCount }] },
});

describe('ReplicaSet', () => {
  // Where possible, the next rule would pick the other pod, so each row also tests rule order.
  it.each<[string, PodFacts, PodFacts]>([
    ['unscheduled before scheduled', { node: '' }, { phase: 'Pending' }],
    ['Pending before Unknown', { phase: 'Pending' }, { phase: 'Unknown', ready: false }],
    ['Unknown before Running', { phase: 'Unknown' }, { ready: false }],
    ['not ready before ready', { ready: false }, cost(-5)],
    ['the lower deletion cost first', cost(-1), { node: 'crowded' }],
    ['from the more crowded node first', { node: 'crowded' }, { ready: 1 }],
    ['the more recently ready first', { ready: 10 }, restarts(3)],
    ['the one with more restarts first', restarts(1), { age: 1 }],
    ['the younger first', { age: 10 }, {}],
    [
      'by restarts if the ready times are similar',
      { ...restarts(1), ready: 1_000 },
      { ready: 900 },
    ],
  ])('scaling down orders pods for deletion: %s', (_rule, victim, survivor) => {
    const pods = [pod('a', survivor), pod('z', victim)];
    const related = ['x', 'y'].map((name) => pod(name, { node: 'crowded' }));
    expect(names(choosePodsToDelete(pods, related, 1, NOW))).toEqual(['z']);
    expect(names(choosePodsToDelete(pods.toReversed(), related, 1, NOW))).toEqual(['z']);
  });

  it.each<[PodFacts, boolean]>([
    [{ phase: 'Pending' }, true],
    [{ phase: 'Failed' }, false],
    [{ phase: 'Succeeded' }, false],
    [{ isTerminating: true }, false],
  ])('a pod with %j counts as a replica: %s', (facts, counts) => {
    expect(isActive(pod('a', facts))).toBe(counts);
  });

  it.each<[number | false, number, boolean]>([
    [false, 0, false],
    [0, 0, true],
    [9, 10, false],
    [10, 10, true],
  ])('a pod ready for %s s with minReadySeconds %i is available: %s', (ready, min, expected) => {
    expect(isAvailable(pod('a', { ready }), min, NOW)).toBe(expected);
  });

  it('waits until it has seen every creation and deletion, or for five minutes', () => {
    const clock = { nowUs: 0 };
    const expectations = new Expectations(clock as Process);
    expectations.expect('web', 1, ['old']);
    expectations.sawCreation('web');
    expectations.sawDeletion('web', 'other');
    expect(expectations.isMet('web')).toBe(false);
    expectations.sawDeletion('web', 'old');
    expect(expectations.isMet('web')).toBe(true);
    expectations.expectCreations('web', 1);
    clock.nowUs = 5 * MINUTE;
    expect(expectations.isMet('web')).toBe(false);
    clock.nowUs++;
    expect(expectations.isMet('web')).toBe(true);
  });
});

describe('Deployment', () => {
  it.each([
    [1, 0],
    [3, 0],
    [4, 1],
    [7, 1],
    [10, 2],
  ])('maxUnavailable rounds down: a quarter of %i is %i', (replicas, expected) => {
    expect(rolloutLimitsOf(deployment(replicas, 1, '25%')).unavailable).toBe(expected);
  });

  it.each([
    [1, 1],
    [4, 1],
    [5, 2],
    [10, 3],
  ])('maxSurge rounds up: a quarter of %i is %i', (replicas, expected) => {
    expect(rolloutLimitsOf(deployment(replicas, '25%', 1)).surge).toBe(expected);
  });

  it.each([
    ['is 1 if both limits come to zero', deployment(3, 0, '25%'), 1],
    ['never exceeds the replicas', deployment(3, 0, 5), 3],
    ['is 0 without replicas', deployment(0, 0, 1), 0],
  ])('maxUnavailable %s', (_rule, subject, expected) => {
    expect(rolloutLimitsOf(subject).unavailable).toBe(expected);
  });

  it.each([
    [10, 0, 3],
    [10, 3, 3],
    [8, 3, 5],
    [1, 9, 10],
    [11, 3, 3],
  ])(
    'with %i old pods, maxSurge lets the new ReplicaSet grow from %i to %i',
    (old, size, expected) => {
      const sets = [replicaSet(old), replicaSet(size)];
      expect(nextSizeOf(deployment(10, 3, 2), sets, size)).toBe(expected);
    },
  );

  it.each([
    ['by maxUnavailable at first', replicaSet(10), replicaSet(3, 0), 8],
    ['no further while no new pod is available', replicaSet(8), replicaSet(5, 0), undefined],
    ['by one for each available new pod', replicaSet(8), replicaSet(5, 1), 7],
    ['by unavailable pods first', replicaSet(10, 8), replicaSet(3, 0), 8],
    ['within the limit even if all its pods are down', replicaSet(10, 0), replicaSet(3, 0), 8],
    ['to zero at the end', replicaSet(1), replicaSet(10), 0],
  ])('the old ReplicaSet shrinks %s', (_rule, old, newest, expected) => {
    expect(scaleDownOld(deployment(10, 3, 2), newest, [old]).at(-1)?.[1]).toBe(expected);
  });

  it.each([
    [15, [11, 7]],
    [5, [5, 3]],
    [0, [0, 0]],
  ])(
    'scaling to %i during a rollout resizes the ReplicaSets proportionally, to %j',
    (replicas, expected) => {
      const sizes = scaleProportionally(deployment(replicas, 3, 2), replicaSet(5, 0, 13), [
        replicaSet(8, 8, 13),
      ]);
      expect(sizes.map(([, size]) => size)).toEqual(expected);
    },
  );

  it.each([
    [8, 'True'],
    [7, 'False'],
  ])(
    'with %i of 10 replicas available and maxUnavailable applied, Available is %s',
    (available, status) => {
      const set = replicaSet(10, available);
      const counted = countStatus(deployment(10, 3, 2), [set], set, secondsAgo(0));
      expect(counted.conditions).toMatchObject([{ type: 'Available', status }]);
      expect(counted.unavailableReplicas).toBe(10 - available);
    },
  );

  const done = { replicas: 3, updatedReplicas: 3, availableReplicas: 3, observedGeneration: 2 };

  it.each([
    [{}, true],
    [{ replicas: 4 }, false],
    [{ updatedReplicas: 2 }, false],
    [{ availableReplicas: 2 }, false],
    [{ observedGeneration: 1 }, false],
  ])('a rollout whose status has %j counts as complete: %s', (change, expected) => {
    expect(isComplete(deployment(3, 1, 1), { ...done, ...change })).toBe(expected);
  });

  it.each([
    [{}, false],
    [{ replicas: 4, updatedReplicas: 2 }, true],
    [{ replicas: 2 }, true],
    [{ readyReplicas: 1 }, true],
    [{ availableReplicas: 1 }, true],
  ])('a change to %j counts as progress: %s', (change, expected) => {
    const before = { replicas: 3, updatedReplicas: 1 };
    expect(hasProgressed(before, { ...before, ...change })).toBe(expected);
  });

  it.each([
    ['ReplicaSetUpdated', 599, 1],
    ['ReplicaSetUpdated', 600, 0],
    ['NewReplicaSetAvailable', 900, undefined],
  ])(
    'when the last progress was %s, %i s ago, the deadline is %s s away',
    (reason, ago, expected) => {
      const condition = { type: 'Progressing', status: 'True' as const, reason };
      const conditions = [{ ...condition, lastUpdateTime: secondsAgo(ago) }];
      expect(secondsUntilDeadline(deployment(3, 1, 1), { conditions }, NOW)).toBe(expected);
    },
  );
});

describe('a Deployment with several old ReplicaSets', () => {
  it('scales down the oldest set first, by at most maxUnavailable in total', () => {
    const old = [replicaSet(1), replicaSet(9)];
    const sizes = new Map(scaleDownOld(deployment(10, 3, 2), replicaSet(3, 0), old));
    expect(old.map((set) => sizes.get(set))).toEqual([0, 8]);
  });

  it('removes unavailable pods first, even from a newer set', () => {
    const old = [replicaSet(8), replicaSet(2, 0)];
    const sizes = new Map(scaleDownOld(deployment(10, 3, 2), replicaSet(3, 0), old));
    expect(old.map((set) => sizes.get(set))).toEqual([8, 0]);
  });

  it('scales up the newest set from zero', () => {
    const newest = replicaSet(0);
    const sizes = new Map(
      scaleProportionally(deployment(4, 1, 1), newest, [replicaSet(0), replicaSet(0)]),
    );
    expect([sizes.size, sizes.get(newest)]).toEqual([1, 4]);
  });

  it('scales old sets to zero when the new set already has enough available pods', () => {
    const old = replicaSet(2, 2, 6);
    expect(scaleProportionally(deployment(4, 1, 1), replicaSet(4, 4, 6), [old])).toEqual([
      [old, 0],
    ]);
  });

  it('counts only the pods of the newest set as updated', () => {
    const sets = [replicaSet(8), replicaSet(5, 1)];
    expect(countStatus(deployment(10, 3, 2), sets, sets[1], secondsAgo(0))).toMatchObject({
      replicas: 13,
      updatedReplicas: 5,
      availableReplicas: 9,
      unavailableReplicas: 4,
      observedGeneration: 2,
    });
  });
});
