// Follows each piece of advice about workloads. design.test.ts does the same for the API's.
import { beforeAll, describe, expect, test } from 'vitest';
import { findingsOf, idOf, type Finding } from '../../../labs/designer/findings.ts';
import type { Drill } from '../../../labs/designer/results.ts';
import { runFailureInNode } from '../../../labs/drill/run-in-node.ts';
import { sampled } from '../../sampling.ts';
import { read } from '../inputs.ts';
import { apart, budget, containersWith, deployment, designWith, explore } from './explore.ts';
import { HOST, object, required, spreading, statefulSet, workload, ZONE } from './explore.ts';

/** The manifests of the workload `name`, before or after following the advice. */
type Manifests = (name: string, isFixed: boolean) => object | object[];

const perRevision = { matchLabelKeys: ['pod-template-hash'] };
const both = (name: string): object => spreading(name, ZONE, HOST);
const scaled: Manifests = (name, isFixed) =>
  isFixed ? deployment(name, 2, both(name)) : deployment(name, 1);
const bare: Manifests = (name, isFixed) => {
  const metadata = { name, labels: { app: name } };
  return isFixed
    ? deployment(name, 2)
    : object('v1', 'Pod', name, { metadata, spec: containersWith('0') });
};
const workers = (count: number): object => {
  const values = Array.from({ length: count }, (_, at) => `worker-${at + 1}`);
  return { matchExpressions: [{ key: HOST, operator: 'In', values }] };
};
const onWorkers = (count: number): object => {
  const rule = { nodeSelectorTerms: [workers(count)] };
  return { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: rule } } };
};

const withKeda = (name: string, minReplicaCount: number, annotations: object): object[] => [
  deployment(name, 1, both(name)),
  object('keda.sh/v1alpha1', 'ScaledObject', name, {
    metadata: { name, annotations },
    spec: { scaleTargetRef: { name }, minReplicaCount },
  }),
];

/** A dump's workload with its pods on one node, and the manifest that its advice asks for. */
const dumps: [kind: string, replicas: number, advice: RegExp, fixed: object][] = [
  [
    'Deployment',
    2,
    /`ScheduleAnyway` .* on both .* with `matchLabelKeys: \[pod-template-hash\]`, keeping/,
    deployment(
      'bunched',
      2,
      spreading(
        'bunched',
        ...[HOST, ZONE].map((topologyKey) => ({
          topologyKey,
          ...perRevision,
        })),
      ),
    ),
  ],
  ['Deployment', 1, /run more replicas\. .* on both/, deployment('lone', 2, both('lone'))],
  ['DaemonSet', 1, /outside this node/, workload('DaemonSet', 'local', {}, onWorkers(3))],
];

const cases: [name: string, advice: RegExp, manifests: Manifests][] = [
  ['single', /at least 2 replicas\. Use `ScheduleAnyway` .* on both/, scaled],
  [
    'database',
    /Set up replication first.* takes 5 replicas/,
    (name, isFixed) => statefulSet(name, isFixed ? 5 : 1, both(name)),
  ],
  [
    'alone',
    /Run more replicas, and allow one eviction/,
    (name, isFixed) => [scaled(name, isFixed), budget(name, { minAvailable: 1 })],
  ],
  [
    'counted',
    /Limit `pods` instead/,
    (name, isFixed) => {
      const hard = { [isFixed ? 'pods' : 'count/pods']: '2' };
      const objects = [
        object('v1', 'ResourceQuota', name, { spec: { hard } }),
        deployment(name, 2),
      ];
      return objects.map((one) => ({ ...one, metadata: { name, namespace: name } }));
    },
  ],
  ['bare', /^Run it as a Deployment with two/, bare],
  [
    'hosts',
    /^Spread .* 2 zones\. Use `ScheduleAnyway` .* on both/,
    (name, isFixed) => deployment(name, 2, isFixed ? both(name) : spreading(name, HOST)),
  ],
  [
    'drawn',
    /`DoNotSchedule` .*zone` with `nodeTaintsPolicy: Honor`, and a `ScheduleAnyway`.*LabelKeys/,
    (name, isFixed) => {
      const terms = [{ weight: 100, preference: workers(1) }];
      const affinity = { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: terms } };
      return deployment(name, 2, {
        affinity,
        ...(isFixed && spreading(name, required(ZONE, perRevision), HOST)),
      });
    },
  ],
  [
    'pinned',
    /^It’s confined to certain nodes.* affinity must allow at least 3 nodes/,
    (name, isFixed) => deployment(name, 2, { ...both(name), ...onWorkers(isFixed ? 3 : 1) }),
  ],
  [
    'agent',
    /^Let it run on more nodes/,
    (name, isFixed) => workload('DaemonSet', name, {}, onWorkers(isFixed ? 3 : 1)),
  ],
  [
    'scaler',
    /autoscaler’s `minReplicas`/,
    (name, isFixed) => {
      const scaleTargetRef = { kind: 'Deployment', name };
      const spec = { minReplicas: isFixed ? 2 : 1, maxReplicas: 5, scaleTargetRef };
      return [
        deployment(name, 1, both(name)),
        object('autoscaling/v2', 'HorizontalPodAutoscaler', name, { spec }),
      ];
    },
  ],
  [
    'events',
    /autoscaler’s `minReplicaCount`/,
    (name, isFixed) => withKeda(name, isFixed ? 2 : 1, {}),
  ],
  [
    'paused',
    /raise `autoscaling.keda.sh\/paused-replicas`/,
    (name, isFixed) =>
      withKeda(name, 3, { 'autoscaling.keda.sh/paused-replicas': isFixed ? '2' : '1' }),
  ],
  [
    'quota',
    /quota must allow/,
    (name, isFixed) => {
      const quota = object('v1', 'ResourceQuota', name, {
        spec: { hard: { pods: isFixed ? '2' : '1' } },
      });
      return [quota, scaled(name, isFixed)].map((one) => ({
        ...one,
        metadata: { name, namespace: name },
      }));
    },
  ],
  [
    'writer',
    /or a `ReadWriteMany` volume .* Then run at least 2 replicas/,
    (name, isFixed) => [
      deployment(name, 2, { volumes: [{ name, persistentVolumeClaim: { claimName: name } }] }),
      object('v1', 'PersistentVolumeClaim', name, {
        spec: { accessModes: [isFixed ? 'ReadWriteMany' : 'ReadWriteOnce'] },
      }),
    ],
  ],
  // A third replica would make it need a majority.
  [
    'pair',
    /run at least 5 replicas\. That keeps a majority/,
    (name, isFixed) => statefulSet(name, isFixed ? 5 : 2, both(name)),
  ],
  [
    'strict',
    /5 replicas.* Keep its `DoNotSchedule` .* one on `kubernetes.io\/hostname`\./,
    (name, isFixed) =>
      statefulSet(
        name,
        isFixed ? 5 : 3,
        spreading(name, required(ZONE), ...(isFixed ? [HOST] : [])),
      ),
  ],
  [
    'zonal',
    /`allowedTopologies` must cover at least 3 zones.* 5 replicas/,
    (name, isFixed) => {
      const values = ['zone-a', 'zone-b', ...(isFixed ? ['zone-c'] : [])];
      return [
        statefulSet(name, isFixed ? 5 : 3, both(name), { storageClassName: name }),
        object('storage.k8s.io/v1', 'StorageClass', name, {
          provisioner: 'example.com/disk',
          volumeBindingMode: 'WaitForFirstConsumer',
          allowedTopologies: [{ matchLabelExpressions: [{ key: ZONE, values }] }],
        }),
      ];
    },
  ],
  [
    'skew',
    /Set `nodeTaintsPolicy: Honor`/,
    (name, isFixed) =>
      deployment(
        name,
        6,
        spreading(name, required(HOST, isFixed ? {} : { nodeTaintsPolicy: 'Ignore' })),
      ),
  ],
  [
    'apart',
    /replace the rule with a `DoNotSchedule`.*`matchLabelKeys/,
    (name, isFixed) =>
      deployment(
        name,
        3,
        isFixed ? spreading(name, required(ZONE, perRevision)) : apart(name, ZONE),
      ),
  ],
  [
    'patient',
    /set `tolerationSeconds`/,
    (name, isFixed) =>
      deployment(name, 2, {
        tolerations: [
          { operator: 'Exists', effect: 'NoExecute', ...(isFixed && { tolerationSeconds: 60 }) },
        ],
      }),
  ],
  [
    'ports',
    /Give it one more to run on/,
    (name, isFixed) => {
      const ports = [{ containerPort: 80, hostPort: 80 }];
      return deployment(name, 3, {
        ...containersWith('0', { ports }),
        ...onWorkers(isFixed ? 4 : 3),
      });
    },
  ],
  [
    'fixed',
    /Run more replicas than that/,
    (name, isFixed) => [deployment(name, isFixed ? 3 : 2), budget(name, { minAvailable: 2 })],
  ],
  [
    'zero',
    /change it to `maxUnavailable: 1`/,
    (name, isFixed) => [deployment(name, 2), budget(name, { maxUnavailable: Number(isFixed) })],
  ],
  [
    'twice',
    /Keep only one of them/,
    (name, isFixed) => [
      deployment(name, 2),
      ...(isFixed ? [name] : [name, `${name}-2`]).map((one) =>
        budget(name, { maxUnavailable: 1 }, one),
      ),
    ],
  ],
  [
    'orphan',
    /no controller to replace it\. Run it as a Deployment/,
    (name, isFixed) => [bare(name, isFixed), budget(name, { minAvailable: 1 })],
  ],
];

/** A budget's advice comes from the simulated drain. */
async function withDrains(drill: Drill): Promise<Drill> {
  const { design, results, workloads } = drill;
  const { failure } = results.at(-1)!;
  const drained = await runFailureInNode({ design, failure, workloads: workloads! });
  return { ...drill, results: [...results.slice(0, -1), drained] };
}

describe('a change to the manifests', () => {
  let [before, after]: Finding[][] = [];
  beforeAll(async () => {
    const [broken, fixed] = [false, true].map((isFixed) =>
      explore(designWith(6, 3, 16), [
        ...cases.flatMap(([name, , manifests]) => manifests(name, isFixed)),
        ...(isFixed ? dumps.map(([, , , manifest]) => manifest) : []),
      ]),
    );
    expect([fixed!.workloads!.unjudged, fixed!.results[0]!.baseline.unjudged]).toEqual([[], []]);
    [before, after] = [findingsOf(await withDrains(broken!)), findingsOf(fixed!)];
  });

  test.for(cases)('is advised for %s', ([name, advice]) => {
    const own = before!.filter(({ subject }) => subject.endsWith(`/${name}`));
    expect(own.map((finding) => finding.advice)).toContainEqual(expect.stringMatching(advice));
  });

  test.for(dumps)('is advised for a running %s of %i', ([kind, replicas, advice]) => {
    const pods = Array.from({ length: replicas }, (_, at) =>
      object('v1', 'Pod', '', {
        metadata: { name: `web-${at}`, ownerReferences: [{ kind, name: 'web', controller: true }] },
        spec: { ...containersWith('0'), nodeName: 'a' },
        status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
      }),
    );
    const drill = { design: designWith(6, 3), workloads: read(pods), results: [] };
    expect(findingsOf(drill)).toMatchObject([{ advice: expect.stringMatching(advice) }]);
  });

  test('is advised once for budgets that overlap', () => {
    expect(before!.filter(({ subject }) => subject.includes('twice'))).toHaveLength(1);
  });

  test('leaves no finding', () => {
    expect(after!.map(({ title }) => title)).toEqual([]);
  });
});

describe('a change to the design', () => {
  const big = (name: string, replicas: number): object =>
    deployment(name, replicas, containersWith('1500m'));
  const changes = [
    // One more worker would go to zone-a, and be lost with it.
    [
      'zone:room',
      /^Add worker-7 in zone-a and worker-8 in zone-b\.$/,
      designWith(6, 3),
      [big('web', 5)],
    ],
    ['host:room', /^Give each worker 4 CPUs and 8 GiB\.$/, designWith(9, 0), [big('web', 9)]],
    [
      'zone:Deployment/default/web',
      /^Move worker-3 to zone-b\./,
      designWith(3, 1),
      [deployment('web', 2, both('web'))],
    ],
    [
      'host:Deployment/default/web',
      /^Other pods can fill the nodes that it needs\. Add worker-4/,
      designWith(3, 0),
      [
        deployment('web', 2, { ...containersWith('600m'), ...spreading('web', HOST) }),
        big('other', 2),
      ],
    ],
  ] as const;
  const chosen = sampled(changes, { ci: ([id]) => id.startsWith('zone:'), deep: 1 });

  test.for(chosen)('removes %s, and leaves no finding', ([id, advice, design, objects]) => {
    const finding = findingsOf(explore(design, objects)).find((one) => idOf(one) === id);
    expect(finding?.advice).toMatch(advice);
    expect(findingsOf(explore(finding!.design!, objects)).map(idOf)).toEqual([]);
  });

  sampled(test)('gives way to lower requests when no design has room', () => {
    const find = (cpu: string): Finding[] =>
      findingsOf(explore(designWith(9, 0, 128), [deployment('web', 9, containersWith(cpu))]));
    expect(find('100')).toMatchObject([{ advice: 'Use larger workers, or lower the requests.' }]);
    expect(find('50')).toEqual([]);
  });

  test('and a budget keep two workers’ replicas serving through drains', () => {
    const [finding] = findingsOf(explore(designWith(2, 0), [deployment('web', 2)]));
    expect(finding!.advice).toMatch(
      /Budget with `maxUnavailable: 1`\. Add worker-3\. .* 3 replicas/,
    );
    const fixed = [
      deployment('web', 3, spreading('web', HOST)),
      budget('web', { maxUnavailable: 1 }),
    ];
    expect(findingsOf(explore(finding!.design!, fixed)).map(idOf)).toEqual([]);
  });

  sampled(test)('unblocks a drain that waits for a replica with nowhere to go', async () => {
    const objects = [
      deployment('web', 6, containersWith('800m')),
      budget('web', { maxUnavailable: 1 }),
    ];
    const drill = explore(designWith(3, 0), objects);
    expect(findingsOf(drill).at(-1)!.advice).toMatch(/Make room for all its replicas/);
    const [room, blocked] = findingsOf(await withDrains(drill));
    expect(blocked!.advice).toMatch(/Add a node that the missing replica can run on/);
    expect(findingsOf(explore(room!.design!, objects)).map(idOf)).toEqual([]);
  });
});
