import { expect, test } from 'vitest';
import type { PodDisruptionBudget } from '../../labs/cluster/api/index.ts';
import { DEFAULT_DESIGN, spread } from '../../labs/designer/design.ts';
import { findingsOf } from '../../labs/designer/findings.ts';
import type { FailureResult } from '../../labs/designer/results.ts';
import { adviseWorkload } from '../../labs/designer/workload-advice.ts';
import { mayBePinned } from '../../labs/designer/workload-rules.ts';
import type { Workloads } from '../../labs/designer/workloads.ts';
import { explainBlock } from '../../labs/drill/blocked-drains.ts';
import { readManifests } from '../../labs/drill/manifests/index.ts';
import { NO_DAMAGE } from './fake-drill.ts';

const object = (apiVersion: string, kind: string, rest: object): object => ({
  apiVersion,
  kind,
  metadata: { name: 'web' },
  ...rest,
});

function read(pod: object, ...others: object[]): Workloads {
  const labels = { app: 'web' };
  const template = {
    metadata: { labels },
    spec: { containers: [{ name: 'app', image: 'web' }], ...pod },
  };
  const deployment = object('apps/v1', 'Deployment', {
    spec: { replicas: 2, selector: { matchLabels: labels }, template },
  });
  const text = [deployment, ...others].map((one) => JSON.stringify(one)).join('\n---\n');
  const reply = readManifests({
    files: [{ name: 'web.yaml', bytes: new TextEncoder().encode(text) }],
  });
  return (reply as { workloads: Workloads }).workloads;
}

const volume = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'web' } }] };
const claim = (mode: string): object =>
  object('v1', 'PersistentVolumeClaim', { spec: { accessModes: [mode] } });

test.for([
  [
    'nothing',
    read({}),
    /run at least 2 replicas\. Use a `ScheduleAnyway` .*hostname`\. If .*zone` too/,
  ],
  ['a volume for one node', read(volume, claim('ReadWriteOnce')), /^More replicas won’t help/],
  ['a shared volume', read(volume, claim('ReadWriteMany')), /run at least 2 replicas/],
  [
    'an autoscaler',
    read(
      {},
      object('autoscaling/v2', 'HorizontalPodAutoscaler', {
        spec: { maxReplicas: 5, scaleTargetRef: { kind: 'Deployment', name: 'web' } },
      }),
    ),
    /autoscaler’s `minReplicas`/,
  ],
  ['a node selector', read({ nodeSelector: { disk: 'ssd' } }), /selector and affinity must allow/],
  [
    'a quota',
    read({}, object('v1', 'ResourceQuota', { spec: { hard: { pods: '1' } } })),
    /quota must allow/,
  ],
] as const)('the advice for one replica allows for %s', ([, workloads, advice]) => {
  const impact = { workload: workloads.names[0]!, effect: 'down', why: '' } as const;
  const drill = { design: DEFAULT_DESIGN, workloads, results: [] };
  expect(adviseWorkload(drill, 'host', impact, 1).advice).toMatch(advice);
});

test.for(['host', 'zone', 'maintenance'] as const)(
  '%s advice keeps both kinds of spreading',
  (level) => {
    const workloads = read({});
    const impact = { workload: workloads.names[0]!, effect: 'down', why: '' } as const;
    const drill = { design: spread(DEFAULT_DESIGN, 3), workloads, results: [] };
    for (const replicas of [1, 3]) {
      expect(adviseWorkload(drill, level, impact, replicas).advice).toContain(
        'on both `topology.kubernetes.io/zone` and `kubernetes.io/hostname`',
      );
    }
  },
);

test('a workload runs with its autoscaler’s minimum, and the report says so', () => {
  const spec = {
    minReplicas: 1,
    maxReplicas: 5,
    scaleTargetRef: { kind: 'Deployment', name: 'web' },
  };
  const priority = object('scheduling.k8s.io/v1', 'PriorityClass', { value: 5 });
  const { objects, warnings } = read(
    {},
    object('autoscaling/v2', 'HorizontalPodAutoscaler', { spec }),
    priority,
  );
  expect(objects.at(-1)).toContain('"replicas":1');
  expect(warnings).toEqual([expect.stringContaining('`minReplicas`: Deployment default/web')]);
});

const budget = (name: string, spec: object, desiredHealthy = 2): PodDisruptionBudget =>
  ({
    metadata: { name },
    spec,
    status: { currentHealthy: 2, desiredHealthy, expectedPods: 2 },
  }) as PodDisruptionBudget;

test.for([
  [[budget('a', {}), budget('b', {})], true, /`a` and `b` select the same pod.*Keep only one/],
  [[budget('a', { maxUnavailable: 1 })], false, /no controller.*Run it as a Deployment/],
  [[budget('a', { minAvailable: 2 })], true, /requires 2 .*Run more replicas/],
  [[budget('a', { maxUnavailable: 0 })], true, /ready\. To allow one eviction/],
  [[budget('a', { minAvailable: '100%' })], true, /ready\. To allow one eviction/],
  [[budget('a', { maxUnavailable: 1 }, 1)], true, /can’t start \(no room\)\. Add a node/],
] as const)(
  'a blocked drain is explained by its cause (%#)',
  ([budgets, hasController, expected]) => {
    const { advice, why } = explainBlock(budgets, hasController, 'no room');
    expect(`${why} ${advice}`).toMatch(expected);
  },
);

test('the report says that a preStop hook wasn’t run', () => {
  const lifecycle = { preStop: { sleep: { seconds: 20 } } };
  const { warnings } = read({ containers: [{ name: 'app', image: 'web', lifecycle }] });
  expect(warnings).toEqual([expect.stringContaining('`preStop`')]);
});

test('a volume or a node selector may pin a replacement', () => {
  const all = [read({}), read(volume, claim('ReadWriteOnce')), read({ nodeSelector: { a: 'b' } })];
  expect(all.map((one) => mayBePinned(one.names[0]!, one))).toEqual([false, true, true]);
});

test('replicas that a plain drain takes down together need a budget', () => {
  const workloads = read({});
  const workload = workloads.names[0]!;
  const ok = { verdict: 'ok', seconds: 0 } as const;
  const resultOf = (failure: FailureResult['failure']): FailureResult => ({
    failure,
    reads: ok,
    writes: ok,
    why: '',
    damage: NO_DAMAGE,
    lost: [],
    blockedDrains: [],
    commands: [],
    workloads: [{ workload, effect: 'down', seconds: 1, why: '' }],
    baseline: { judged: [{ workload, desired: 2, nodes: [] }], unjudged: [] },
  });
  const results = [
    resultOf({ id: 'a', title: '', kind: 'maintenance', role: 'worker' }),
    resultOf({ id: 'b', title: '', kind: 'drain' }),
  ];
  expect(findingsOf({ design: DEFAULT_DESIGN, workloads, results })).toMatchObject([
    { title: expect.stringContaining('during a drain'), advice: expect.stringContaining('Budget') },
  ]);
});
