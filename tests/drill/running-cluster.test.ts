// What a dump of a running cluster would lose.
import { expect, test } from 'vitest';
import { findingsOf } from '../../labs/designer/findings.ts';
import { formatReport } from '../../labs/designer/report/index.ts';
import { formatJsonReport } from '../../labs/designer/report/json.ts';
import type { Drill } from '../../labs/designer/results.ts';
import { runningPlacementsOf, type RunningPlacement } from '../../labs/designer/running-cluster.ts';
import { explainFailure } from '../../labs/drill/command/options.ts';
import { hit, makeDrill, zoned } from '../designer/fake-drill.ts';
import { app, containers, object, read, ZONE } from './inputs.ts';

const statusOf = (ready: string, phase = 'Running'): object => ({
  phase,
  conditions: [{ type: 'Ready', status: ready }],
});
const node = (name: string, ready = 'True'): object =>
  object('v1', 'Node', name, { status: statusOf(ready) }, { labels: { [ZONE]: name[0] } });
const nodes = ['a1', 'a2', 'b1', 'c1'].map((name) => node(name));
const ownedBy = (kind: string, name = 'web'): object => ({
  ownerReferences: [{ kind, name, controller: true }],
});
const volumes = [{ name: 'd', persistentVolumeClaim: { claimName: 'd' } }];

function pods(where: string, metadata = {}, status = statusOf('True'), spec = {}): object[] {
  const labels = { app: 'web', 'pod-template-hash': 'x' };
  return where
    .split(' ')
    .map((nodeName, at) =>
      object(
        'v1',
        'Pod',
        `web-${at}`,
        { spec: { containers, nodeName, ...spec }, status },
        { labels, ...ownedBy('StatefulSet'), ...metadata },
      ),
    );
}

const placementOf = (...objects: object[]): RunningPlacement =>
  runningPlacementsOf(read(objects))[0]!;
const lossesOf = (...objects: object[]): string[] =>
  placementOf(...objects).losses.map(
    ({ domains, effect, level }) => `${level} ${domains.join()} ${effect}`,
  );

test.for<[string, string[]]>([
  ['a1 a1', ['host a1 down', 'zone a down']],
  ['a1 a2', ['zone a down']],
  ['a1 b1', []],
  ['a1 a1 a2', ['host a1 majority', 'zone a down']],
  ['a1 a2 b1', ['zone a majority']],
  ['a1 b1 c1', []],
])('a StatefulSet on %s loses %j', ([where, losses]) => {
  expect(lossesOf(...nodes, ...pods(where))).toEqual(losses);
});

test.for<[string, object[]]>([
  ['isn’t ready', pods('c1', {}, statusOf('False'))],
  ['is terminating', pods('c1', { deletionTimestamp: '2026-01-01T00:00:00Z' })],
  ['was evicted', pods('c1', {}, statusOf('True', 'Failed'))],
  ['is Pending', pods('', {}, { phase: 'Pending' })],
  ['is on a lost node', [...pods('d1'), node('d1', 'Unknown')]],
])('a pod that %s doesn’t count', ([, first]) => {
  const objects = [app({}, { replicas: 3 }), ...nodes, ...first, ...pods('c1 a1 b1').slice(1)];
  expect(lossesOf(...objects)).toEqual(['host a1,b1 majority', 'zone a,b majority']);
  expect(placementOf(...objects).summary).toContain('2 of 3 pods ready');
  expect(placementOf(...objects).losses[0]!.advice).toContain('before you move any others');
});

const deployment = { ...app(), kind: 'Deployment' };
const replicaSet = object('apps/v1', 'ReplicaSet', 'web-x', {}, ownedBy('Deployment'));

test.for([[], [deployment], [replicaSet], [deployment, replicaSet]])(
  'dump %# finds the Deployment',
  (owners) => {
    const objects = [...owners, ...pods('a1 a1 b1', ownedBy('ReplicaSet', 'web-x'))];
    const workload = { kind: 'Deployment', name: 'web' };
    expect(runningPlacementsOf(read(objects))).toMatchObject([
      { workload, nodes: ['a1', 'a1', 'b1'], losses: [] },
    ]);
    expect(read(objects).unjudged).toEqual([
      { what: 'Deployment default/web', why: expect.stringContaining('not its recovery') },
    ]);
  },
);

test('a dump fails --fail-on for its placement, even if its recovery may go unjudged', () => {
  const drill = makeDrill(zoned, read([...nodes, ...pods('a1 a2')]));
  const run = (failOn: 'host' | 'zone'): string | undefined =>
    explainFailure(drill, { allowed: ['statefulset'], failOn });
  expect(run('zone')).toContain('As it runs now, StatefulSet default/web goes down if a fails');
  expect(run('host')).toBeUndefined();
  expect(formatReport(drill)).toMatch(/dump of a running[^]*## Your running cluster\n\n.*`a2`/);
});

test.for([
  ['a1', /run more replicas/, 'a1 b1'],
  ['a1 a2', /at least 2 zones/, 'a1 b1'],
  ['a1 a2 b1', /at least 3 zones/, 'a1 b1 c1'],
  ['a1 a2 b1 c1', /3 zones .* a fifth replica/, 'a1 a2 b1 b1 c1'],
] as const)('the placement that is advised for %s has no finding', ([before, advice, after]) => {
  const find = (where: string): object[] =>
    findingsOf(makeDrill(zoned, read([...nodes, ...pods(where)])));
  expect(find(before)).toMatchObject([{ advice: expect.stringMatching(advice) }]);
  expect(find(after)).toEqual([]);
});

test('allowing a dump’s kinds hides neither an outage nor unknown zones', () => {
  const run = (objects: object[], allowed = 'statefulset'): string | undefined =>
    explainFailure(makeDrill(zoned, read(objects)), { allowed: [allowed], failOn: 'zone' });
  expect(run([...nodes, ...pods('a1 b1', {}, statusOf('False'))])).toContain('has no ready pod');
  expect(run(pods('a1 b1'))).toContain('doesn’t show the zones of StatefulSet default/web');
  expect(run(pods('a1 b1'), 'statefulset/default/web')).toBeUndefined();
  expect(run([...nodes, ...pods('a1 b1')])).toBeUndefined();
});

test('a dump’s autoscaler gets a warning, since its pods count instead of the minimum', () => {
  const spec = { maxReplicas: 3, scaleTargetRef: { kind: 'StatefulSet', name: 'web' } };
  const scaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { spec });
  expect(read([app(), scaler, ...pods('a1 b1')]).warnings).toEqual([
    expect.stringContaining('may remove pods'),
  ]);
});

test('a live workload without pods is down, but a generated manifest isn’t', () => {
  expect(placementOf({ ...deployment, status: { observedGeneration: 1 } }).isDown).toBe(true);
  expect(read([{ ...app(), status: { replicas: 0 } }]).running).toBeUndefined();
});

test('the summary says what the dump lacks', () => {
  expect(placementOf(...pods('a1 a2'))).toMatchObject({
    hasZones: false,
    summary: expect.stringContaining('`kubectl get nodes -o yaml`'),
  });
  expect(placementOf(object('v1', 'Node', 'a1'), ...pods('a1')).summary).toContain(ZONE);
  expect(placementOf({ ...app(), status: { replicas: 2 } }).summary).toContain('get nodes,pods');
  expect(placementOf(...pods('a1', {}, statusOf('False'))).summary).toContain('already down');
});

test('a pod’s own zone label stands in for its Node', () => {
  expect(lossesOf(...pods('a1 a2', { labels: { [ZONE]: 'a' } }))).toEqual(['zone a down']);
});

test('an operator’s pods are grouped, and the advice allows for their volumes', () => {
  const all = pods('a1 a1 b1', ownedBy('Cluster'), statusOf('True'), { volumes });
  const advice = expect.stringMatching(/bound volume.*backup.*operator’s/);
  expect(placementOf(...all)).toMatchObject({
    workload: { kind: 'Cluster' },
    losses: [{ effect: 'majority', advice }],
  });
});

test.for<[string, object[]]>([
  ['static pod', pods('a1', ownedBy('Node', 'a1'))],
  ['to completion', pods('a1 a2', ownedBy('Job'), statusOf('True'), { restartPolicy: 'Never' })],
])('some pods have no placement to check: %s', ([why, objects]) => {
  const { running, unjudged } = read(objects);
  expect(running).toBeUndefined();
  expect(unjudged).toMatchObject([{ why: expect.stringContaining(why) }]);
});

test('the objects, which links carry, don’t name a bare pod’s real node', () => {
  const { objects, running } = read(pods('private', { ownerReferences: [] }));
  expect(running).toMatchObject([{ pods: [{ node: 'private' }] }]);
  expect(objects).toEqual([expect.not.stringContaining('private')]);
});

const onDisks = [
  app({}, { volumeClaimTemplates: [{ metadata: { name: 'd' } }] }),
  object('v1', 'PersistentVolumeClaim', 'd-web-0', { spec: { volumeName: 'pv' } }),
  ...pods('a1 b1'),
];
const ofDeployment = pods('a1 b1', ownedBy('ReplicaSet', 'web-x'));
const operated = pods('a1 b1', ownedBy('Cluster'));

test.for<[string, string[], object[]]>([
  ['', [], [deployment, replicaSet, ...ofDeployment]],
  ['pod', [], [deployment, ...ofDeployment]],
  ['', [], onDisks],
  ['deployment', ['Deployment default/web'], [deployment, ...ofDeployment]],
  ['pod,statefulset/default/web', ['StatefulSet default/web'], onDisks],
  ['', ['StatefulSet default/web'], [app({ schedulerName: 'a' }), ...pods('a1 b1')]],
  ['', ['Cluster default/web'], operated],
  ['pod,cluster', ['Cluster default/web'], operated],
  ['pod', ['Pod default/web-0', 'Pod default/web-1'], operated],
  ['pod/default/web-0', ['Pod default/web-0', 'Cluster default/web'], operated],
])('--allow-unjudged "%s" leaves %j of dump %# unjudged', ([allowed, expected, objects]) => {
  const { running, unjudged } = read([...nodes, ...objects], allowed.split(','));
  expect(unjudged.map(({ what }) => what)).toEqual(expected);
  expect(running).toHaveLength(1);
});

test('a dump with Nodes but no pods isn’t judged by the command either', () => {
  expect(read([...nodes, app()], ['pod']).unjudged).toHaveLength(1);
});

/** A drill in which a new install of the dump's Deployment survived everything but `changes`. */
function reinstall(objects: object[], changes = {}): Drill {
  const inShop = objects.map((one) => {
    const { metadata } = one as { metadata: object };
    return { ...one, metadata: { ...metadata, namespace: 'shop' } };
  });
  const survival = { 'Deployment shop/web': { host: 'guaranteed', zone: 'guaranteed' } } as const;
  const exploration = { placements: 1, survival, risks: [], blockingBudgets: [] };
  return makeDrill(zoned, read(inShop, []), { drain: { exploration }, ...changes });
}
const placedOn = (where: string): object[] => [
  deployment,
  ...pods(where, ownedBy('ReplicaSet', 'web-x')),
];

test.for<[string, string, object[]]>([
  ['guaranteed', 'guaranteed', [...nodes, ...placedOn('a1 b1')]],
  ['guaranteed', 'fails', [...nodes, ...placedOn('a1 a2')]],
  ['fails', 'fails', [...nodes, ...placedOn('a1 a1')]],
  ['guaranteed', 'unjudged', placedOn('a1 b1')],
])('the actual placement limits a new install’s verdicts to %s and %s', ([host, zone, objects]) => {
  const { summary, workloads } = JSON.parse(formatJsonReport(reinstall(objects)));
  expect(workloads).toMatchObject([{ survives: { host, zone } }]);
  expect(summary).toContain('a new install on the design');
});

test('a dump and its new install share a finding', () => {
  const changes = { 'host/worker-1': { workloads: [hit('down')] } };
  const drill = reinstall([...nodes, ...placedOn('a1 a1')], changes);
  expect(JSON.parse(formatJsonReport(drill)).findings).toMatchObject([
    { title: expect.stringContaining('As it runs now'), failures: ['host/worker-1'] },
  ]);
});
