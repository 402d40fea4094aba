import { beforeAll, expect, test } from 'vitest';
import { compareDrills } from '../../labs/designer/comparison.ts';
import { DEFAULT_DESIGN, resize, spread } from '../../labs/designer/design.ts';
import { failuresOf } from '../../labs/designer/failures.ts';
import { findingsOf } from '../../labs/designer/findings.ts';
import { failureFile, playgroundFile } from '../../labs/designer/lab-file.ts';
import type { Drill, FailureResult } from '../../labs/designer/results.ts';
import type { Workloads } from '../../labs/designer/workloads.ts';
import { readManifests } from '../../labs/drill/manifests/index.ts';
import { runFailureInNode } from '../../labs/drill/run-in-node.ts';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { openObserved } from '../../labs/host/scene.ts';
import { readLabFile } from '../../labs/markdown/index.ts';

function workload(
  kind: string,
  name: string,
  replicas: number | undefined,
  pod: object = {},
  cpu = '100m',
): object {
  const labels = { app: name };
  const containers = [
    { name: 'app', image: 'example.com/app:1', resources: { requests: { cpu } } },
  ];
  const template = { metadata: { labels }, spec: { containers, ...pod } };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    // A StatefulSet then pauses between its pods for longer than it takes others to settle.
    spec: {
      replicas,
      minReadySeconds: kind === 'StatefulSet' ? 15 : 0,
      selector: { matchLabels: labels },
      template,
    },
  };
}

const onNode = (node: string): object => ({ nodeSelector: { 'kubernetes.io/hostname': node } });
const prefer = (node: string): object => {
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
  const terms = [{ weight: 100, preference: { matchExpressions } }];
  return { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: terms } } };
};
const objects = [
  workload('Deployment', 'solo', 1, prefer('worker-1')),
  workload('Deployment', 'pinned', 1, onNode('worker-2')),
  // Two of these fit on no worker, and one wouldn't fit on a worker of the default size.
  workload('Deployment', 'big', 3, {}, '2500m'),
  workload('Deployment', 'gpu', 1, { nodeSelector: { gpu: 'yes' } }),
  workload('StatefulSet', 'db', 3),
  workload('DaemonSet', 'agent', undefined),
  workload('Deployment', 'patient', 1, {
    ...prefer('worker-1'),
    tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 3_600 }],
  }),
  workload('Deployment', 'sandboxed', 1, { runtimeClassName: 'kata' }, '0'),
  workload('Deployment', 'picky', 1, prefer('pool-1'), '0'),
  workload(
    'Deployment',
    'lucky',
    3,
    {
      topologySpreadConstraints: [
        {
          maxSkew: 1,
          topologyKey: 'kubernetes.io/hostname',
          whenUnsatisfiable: 'ScheduleAnyway',
          labelSelector: { matchLabels: { app: 'lucky' } },
        },
      ],
    },
    '0',
  ),
  {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'strict' },
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'pinned' } } },
  },
];
const bytes = new TextEncoder().encode(objects.map((one) => JSON.stringify(one)).join('\n---\n'));
const { workloads } = readManifests({ files: [{ name: 'app.yaml', bytes }] }) as {
  workloads: Workloads;
};
const design = spread(resize(DEFAULT_DESIGN, { controlPlanes: 1, workers: 3, workerCpus: 4 }), 2);
const results = new Map<string, FailureResult>();
const drillOf = (...ids: string[]): Drill => ({
  design,
  workloads,
  results: ids.map((id) => results.get(id)!),
});
const effectsOf = (id: string): object =>
  Object.fromEntries(
    results.get(id)!.workloads.map(({ workload: { name }, ...rest }) => [name, rest]),
  );

beforeAll(async () => {
  const wanted = ['host/balancer', 'host/worker-1', 'zone/zone-a', 'maintenance/worker', 'drain'];
  for (const failure of failuresOf(design, workloads).filter(({ id }) => wanted.includes(id))) {
    results.set(failure.id, await runFailureInNode({ design, failure, workloads }));
  }
});

test('every workload has a verdict or a reason', () => {
  const { judged, unjudged } = results.get('drain')!.baseline;
  expect(judged.map(({ workload: { name } }) => name).toSorted()).toEqual([
    'agent',
    'big',
    'db',
    'lucky',
    'patient',
    'pinned',
    'solo',
  ]);
  expect(unjudged).toEqual([
    { what: 'Deployment default/gpu', why: expect.stringContaining('gpu=yes') },
    { what: 'Deployment default/picky', why: expect.stringContaining('hostname=pool-1') },
  ]);
  expect(workloads.unjudged).toMatchObject([{ what: 'Deployment default/sandboxed' }]);
});

test('the first failure also explores other placements, so that luck isn’t a guarantee', () => {
  const { survival } = results.get('host/balancer')!.exploration!;
  expect(survival['Deployment default/lucky']).toMatchObject({ zone: 'likely' });
  expect(survival['Deployment default/big']).toMatchObject({ zone: 'guaranteed' });
  expect(results.get('drain')).not.toHaveProperty('exploration');
});

test('a lost worker’s pods are replaced after the eviction, if they can be', () => {
  expect(effectsOf('host/worker-1')).toEqual({
    solo: {
      effect: 'down',
      seconds: expect.closeTo(350, -1.5),
      why: expect.stringContaining('started a replacement'),
    },
    patient: {
      effect: 'down',
      seconds: expect.closeTo(3_650, -2),
      why: expect.stringContaining('tolerationSeconds'),
    },
    big: { effect: 'degraded', hasNoRoom: true, why: expect.stringContaining('Insufficient cpu') },
    db: { effect: 'degraded', why: expect.stringContaining('StatefulSet doesn’t replace') },
    lucky: expect.objectContaining({ effect: 'degraded' }),
  });
});

test('a worker’s failure is explained by its worst effect', () => {
  expect(results.get('host/worker-1')!.why).toMatch(/`patient`\. Its only replica was lost/);
  expect(results.get('zone/zone-a')!.why).toMatch(/^Requests fail.* worst affected workload/);
});

test('workloads keep serving without the API', () => {
  expect(results.get('host/balancer')).toMatchObject({
    writes: { verdict: 'down' },
    workloads: [],
  });
});

test('a zone with two of three replicas takes the majority', () => {
  expect(effectsOf('zone/zone-a')).toMatchObject({
    db: { effect: 'majority', why: expect.stringContaining('API is down') },
  });
  const finding = findingsOf(drillOf('zone/zone-a')).find(({ title }) =>
    title.includes('default/db'),
  );
  expect(finding).toMatchObject({
    level: 'zone',
    title: 'StatefulSet default/db loses its majority if zone-a fails',
    advice: expect.stringMatching(/^Move worker-3 to zone-c\. .*topology\.kubernetes\.io\/zone/),
  });
});

test('a worker that fails during a drain leaves one of three', () => {
  const { commands, lost } = results.get('maintenance/worker')!;
  expect(commands.join('\n')).toMatch(/drain (worker-\d)[^]*power-off (?!\1)/);
  expect(lost).toHaveLength(1);
  expect(effectsOf('maintenance/worker')).toMatchObject({
    big: { why: expect.stringMatching(/^It kept 1 of its 3/) },
  });
});

test('a budget blocks the drain of its pod’s node only', () => {
  expect(results.get('drain')!.blockedDrains).toEqual([
    {
      node: 'worker-2',
      budget: 'default/strict',
      why: 'It requires 1 ready replica, and 1 is ready.',
      advice: expect.stringMatching(/^Run more replicas/),
    },
  ]);
});

test('a replica with nowhere to go waits for the uncordon, however long that takes', () => {
  expect(effectsOf('drain')).toMatchObject({ big: { isUntilUncordoned: true } });
  expect(effectsOf('drain')).not.toHaveProperty('solo.isUntilUncordoned');
});

test('a drain interrupts a single replica, however quickly it’s replaced', () => {
  expect(effectsOf('drain')).toMatchObject({
    solo: {
      effect: 'down',
      seconds: expect.any(Number),
      why: expect.stringContaining('was evicted'),
    },
  });
});

test('findings start with the single points of failure, and name each workload once', () => {
  const findings = findingsOf(drillOf('host/worker-1', 'drain', 'zone/zone-a', 'host/balancer'));
  expect(findings.map(({ level, title }) => `${level}: ${title}`)).toEqual([
    'host: The API goes down if the only load balancer fails',
    'host: Deployment default/patient goes down if worker-1 fails',
    'host: Deployment default/solo goes down if worker-1 fails',
    'host: There is no room to replace the pods of big if worker-1 fails',
    'zone: The API goes down if zone-a fails',
    'zone: StatefulSet default/db loses its majority if zone-a fails',
    'maintenance: PodDisruptionBudget default/strict blocks the drain of worker-2',
  ]);
});

test('a result opens as a lab with the same pods down', async () => {
  const result = results.get('host/worker-1')!;
  const { name, text } = failureFile(drillOf(), result);
  const file = readLabFile(new TextEncoder().encode(text), name);
  expect(file.warnings).toEqual([]);
  const { readState, session } = await openObserved(compileLab(file));
  expect(session.cluster.machine('worker-1').isOn).toBe(false);
  const { availability } = readState!();
  for (const { nodes, workload: one } of result.baseline.judged) {
    const { replicas } = availability!.find((other) => other.name === one.name)!;
    expect(replicas.map(({ node }) => node).toSorted()).toEqual(nodes);
  }
  expect(availability!.find((one) => one.name === 'solo')!.serving).toBe(0);
});

test('the lab of an outage promises no evictions, and its commands repair it', () => {
  const { name, text } = failureFile({ design, results: [] }, results.get('zone/zone-a')!);
  expect(text).not.toContain('evicted');
  const file = readLabFile(new TextEncoder().encode(text), name);
  expect(file.closingBlocks.flatMap(({ commands }) => commands.map((one) => one.text))).toContain(
    'lab zone-on zone-a',
  );
});

test('a comparison ignores which worker a pod landed on', () => {
  const moved = { ...results.get('host/worker-1')!, lost: ['worker-3'] };
  const a = drillOf('host/balancer', 'host/worker-1');
  const b = { design: resize(design, { loadBalancers: 2 }), workloads, results: [moved] };
  expect(compareDrills(a, b)).toEqual({
    summary: expect.stringMatching(/1 more host than design A\. The change: add a second load/),
    fixed: ['The API goes down if the only load balancer fails'],
    added: [],
  });
});

test('a lab says so if the workloads are too large for it', () => {
  const large = {
    ...workloads,
    objects: Array.from({ length: 400 }, () => workloads.objects.at(-1)!),
  };
  const { name, text } = playgroundFile(design, large);
  expect(text).toContain('too large');
  expect(readLabFile(new TextEncoder().encode(text), name).setup).toEqual([]);
});
