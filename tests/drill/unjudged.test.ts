// Workloads that a drill can run, but can't be right about.
import { expect, test } from 'vitest';
import { DEFAULT_DESIGN, type Design } from '../../labs/designer/design.ts';
import { formatReport } from '../../labs/designer/report/index.ts';
import { formatJsonReport } from '../../labs/designer/report/json.ts';
import { explainFailure } from '../../labs/drill/command/options.ts';
import { columnsOf } from '../../src/designer/results/verdicts.ts';
import { makeDrill, manifests, zoned } from '../designer/fake-drill.ts';
import { app, containers, gapsOf, HOST, labelSelector, object, ZONE } from './inputs.ts';

const running = (label: string): object =>
  object(
    'v1',
    'Pod',
    'a',
    { spec: { containers, nodeName: 'n1' }, status: { phase: 'Running' } },
    {
      labels: { app: label },
      ownerReferences: [{ kind: 'StatefulSet', name: 'web', controller: true }],
    },
  );
const runtime = (rest = {}): object[] => [
  app({ runtimeClassName: 'kata' }),
  object('node.k8s.io/v1', 'RuntimeClass', 'kata', { handler: 'kata', ...rest }),
];
const disk = { storageClassName: 'disk' };
const stateful = (spec: object): object =>
  app({}, { volumeClaimTemplates: [{ metadata: { name: 'd' }, spec }] });
const storageClass = (rest: object, metadata = {}): object =>
  object(
    'storage.k8s.io/v1',
    'StorageClass',
    'disk',
    { provisioner: 'a.io/b', volumeBindingMode: 'WaitForFirstConsumer', ...rest },
    metadata,
  );
const oneZone = { allowedTopologies: [{ matchLabelExpressions: [{ key: ZONE, values: ['a'] }] }] };
const immediate = { volumeBindingMode: undefined };
const shared = stateful({ ...disk, accessModes: ['ReadWriteMany'] });
const share = (provisioner: string, parameters = {}): object[] => [
  shared,
  storageClass({ provisioner, parameters }),
];
const inShop = (apiVersion: string, kind: string, spec: object): object =>
  object(apiVersion, kind, 'web', { spec }, { namespace: 'shop' });
const strayBudget = inShop('policy/v1', 'PodDisruptionBudget', {
  selector: labelSelector,
  minAvailable: 2,
});
const strayAutoscaler = inShop('autoscaling/v2', 'HorizontalPodAutoscaler', {
  maxReplicas: 3,
  scaleTargetRef: { kind: 'StatefulSet', name: 'web' },
});
const rawFile = { provisioner: 'rawfile.csi.openebs.io' };
const azureDisk = (skuName: string): object =>
  storageClass({ ...immediate, provisioner: 'disk.csi.azure.com', parameters: { skuName } });
const attachLimit = (count: number, name = 'a.io/b'): object =>
  object('storage.k8s.io/v1', 'CSINode', 'a', {
    spec: { drivers: [{ name, allocatable: { count } }] },
  });
const asDefault = { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } };
const term = (key: string, operator: string, ...values: string[]): object => ({
  matchExpressions: [{ key, operator, values }],
});
const nodeAffinity = { required: { nodeSelectorTerms: [term(ZONE, 'In', 'zone-a')] } };
const volume = (spec: object, metadata = {}): object =>
  object('v1', 'PersistentVolume', 'pv', { spec }, metadata);
const bound = object('v1', 'PersistentVolumeClaim', 'd-web-1', { spec: { volumeName: 'pv' } });
const mounting = (source: object): object => app({ volumes: [{ name: 'd', ...source }] });
const prefer = (preference: object): object =>
  app({
    affinity: {
      nodeAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference }],
      },
    },
  });
const demand = (one: object): object =>
  app({
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [one] },
      },
    },
  });
const podRule = (rule: string, topologyKey: string): object => ({
  affinity: {
    [rule]: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey, labelSelector }] },
  },
});
const avoid = (change: object): object => ({
  affinity: {
    podAntiAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [
        { weight: 1, podAffinityTerm: { topologyKey: HOST, labelSelector, ...change } },
      ],
    },
  },
});
const over = (...changes: object[]): object => ({
  topologySpreadConstraints: changes.map((change) => ({
    maxSkew: 1,
    topologyKey: HOST,
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector,
    ...change,
  })),
});

test.for<[string, object[]]>([
  ['already on nodes', [app(), running('web')]],
  ['include Nodes', [app(), object('v1', 'Node', 'n1')]],
  ['`allowedTopologies`', [stateful(disk), storageClass(oneZone)]],
  ['`allowedTopologies`', [stateful({}), storageClass(oneZone, asDefault)]],
  [
    '`allowedTopologies`',
    [mounting({ ephemeral: { volumeClaimTemplate: { spec: disk } } }), storageClass(oneZone)],
  ],
  ['`zone`', [stateful(disk), storageClass({ parameters: { zone: 'a' } })]],
  [
    'existing volumes',
    [stateful(disk), storageClass({ provisioner: 'kubernetes.io/no-provisioner' })],
  ],
  ['certain nodes', [stateful(disk), volume({ ...disk, nodeAffinity })]],
  ['certain nodes', [stateful(disk), bound, volume({ nodeAffinity })]],
  ['certain nodes', [stateful(disk), volume(disk, { labels: { [ZONE]: 'a' } })]],
  [
    'certain nodes',
    [stateful(disk), volume({ nodeAffinity, claimRef: { namespace: 'default', name: 'd-web-0' } })],
  ],
  ['`pv` isn’t in', [mounting({ persistentVolumeClaim: { claimName: 'd-web-1' } }), bound]],
  [
    '`overhead`',
    [...runtime({ overhead: { podFixed: { cpu: '250m' } } }), object('v1', 'ResourceQuota', 'a')],
  ],
  ['label `a`', runtime({ scheduling: { nodeSelector: { a: 'b' } } })],
  [
    'conflicts',
    [
      ...runtime({ scheduling: { nodeSelector: { a: 'b' } } }),
      app({ runtimeClassName: 'kata', nodeSelector: { a: 'c' } }),
    ],
  ],
  ['Immediate', [stateful(disk), storageClass(immediate)]],
  [
    'within a zone',
    [
      stateful({ ...disk, accessModes: ['ReadOnlyMany'] }),
      storageClass({ provisioner: 'pd.csi.storage.gke.io' }),
    ],
  ],
  ['volumes from `a.io/b`', [stateful(disk), storageClass(immediate)]],
  ['Immediate', [stateful(disk), storageClass({ ...immediate, ...rawFile })]],
  ['get storageclass azurefile-csi', [stateful({ storageClassName: 'azurefile-csi' })]],
  ['get storageclass standard-rwx', [stateful({ storageClassName: 'standard-rwx' })]],
  ['ends in `ZRS`', share('file.csi.azure.com')],
  ['`tier: regional`', share('filestore.csi.storage.gke.io', { tier: 'zonal' })],
  ['An autoscaler in namespace `shop`', [app(), strayAutoscaler]],
  ['A PodDisruptionBudget in namespace `shop`', [app(), strayBudget]],
  ['in one zone', [stateful(disk), azureDisk('Premium_LRS')]],
  ['a shared volume', [shared, storageClass({})]],
  ['a shared volume', [shared, storageClass(rawFile)]],
  ['CSINode', [stateful(disk), storageClass({}), attachLimit(1)]],
  [
    'CSINode',
    [stateful(disk), storageClass({ provisioner: 'kubernetes.io/aws-ebs' }), attachLimit(1)],
  ],
  ['needs a volume', [stateful({ storageClassName: '' })]],
  ['spec.selector`', [stateful({ selector: labelSelector })]],
  [
    '`d-web-1` sets `spec.dataSource`',
    [stateful(disk), { ...bound, spec: { dataSource: { name: 'a' } } }],
  ],
  ['awsElasticBlockStore`', [mounting({ awsElasticBlockStore: { volumeID: 'a' } })]],
  ['newDisk`', [mounting({ newDisk: {} })]],
  [
    'CSIStorageCapacity',
    [stateful(disk), object('storage.k8s.io/v1', 'CSIStorageCapacity', 'a', disk)],
  ],
  [
    'CSINode',
    [
      stateful(disk),
      object('storage.k8s.io/v1', 'CSINode', 'a', {
        spec: { drivers: [{ allocatable: { count: 1 } }] },
      }),
    ],
  ],
  [
    'ResourceQuota',
    [
      stateful(disk),
      object('v1', 'ResourceQuota', 'a', {
        spec: { hard: { 'disk.storageclass.storage.k8s.io/requests.storage': '1Gi' } },
      }),
    ],
  ],
  ['newRule`', [app(over({ newRule: 1 }))]],
  ['selects none', [app(over({ labelSelector: { matchLabels: { app: 'other' } } }))]],
  ['Namespace `default`', [app(avoid({ namespaceSelector: labelSelector }))]],
  ['`rack`', [app(avoid({ topologyKey: 'rack' }))]],
  ['`kata` isn’t in', [app({ runtimeClassName: 'kata' })]],
  ['`pool`', [prefer(term('pool', 'In', 'fast'))]],
  ['`spot`', [demand(term('spot', 'DoesNotExist'))]],
  ['zone=eu-1a`', [demand(term(ZONE, 'NotIn', 'eu-1a'))]],
  ['arch=arm64`', [prefer(term('kubernetes.io/arch', 'In', 'arm64'))]],
  ['`rack`', [app(over({ topologyKey: 'rack' }))]],
  ['`rack`', [app(podRule('podAntiAffinity', 'rack'))]],
])('case %# isn’t judged: %s', ([why, objects]) => {
  expect(gapsOf(objects)).toEqual([
    { what: 'StatefulSet default/web', why: expect.stringContaining(why) },
  ]);
});

test.for<[string, object[], Design?]>([
  ['another workload’s pod', [app(), running('other')]],
  ['an ordinary StorageClass', [stateful(disk), storageClass({})]],
  ['a StorageClass that it doesn’t use', [stateful({}), storageClass(oneZone)]],
  ['a volume of another class', [stateful(disk), storageClass({}), volume({ nodeAffinity })]],
  ['a volume that any node can mount', [stateful(disk), storageClass({}), bound, volume({})]],
  ['a RuntimeClass with only a handler', runtime()],
  [
    'immediate binding over NFS',
    [stateful(disk), storageClass({ ...immediate, provisioner: 'nfs.csi.k8s.io' })],
  ],
  [
    'immediate binding of one volume',
    [mounting({ persistentVolumeClaim: { claimName: 'a' } }), storageClass(immediate, asDefault)],
  ],
  ['zone-redundant disks', [stateful(disk), azureDisk('Premium_ZRS')]],
  ['a file share', share('file.csi.azure.com', { skuName: 'Standard_GZRS' })],
  ['a regional file share', share('filestore.csi.storage.gke.io', { tier: 'regional' })],
  [
    'another namespace’s own budget',
    [app(), strayBudget, { ...app(), metadata: { name: 'web', namespace: 'shop' } }],
  ],
  ['an attach limit that it can’t exceed', [stateful(disk), storageClass({}), attachLimit(2)]],
  ['another driver’s attach limit', [stateful(disk), storageClass({}), attachLimit(1, 'other')]],
  ['an ephemeral volume', [mounting({ ephemeral: { volumeClaimTemplate: { spec: disk } } })]],
  ['a rule against Fargate', [demand(term('eks.amazonaws.com/compute-type', 'NotIn', 'fargate'))]],
  ['the old zone label', [app(avoid({ topologyKey: 'failure-domain.beta.kubernetes.io/zone' }))]],
  ['label keys', [app(avoid({ mismatchLabelKeys: ['tenant'] }))]],
  ['only a hostname constraint', [app(over({}))]],
  [
    'a loose zone constraint',
    [app(over({ topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', maxSkew: 2 }))],
  ],
  ['a list of platforms', [demand(term('kubernetes.io/arch', 'In', 'arm64', 'amd64'))]],
  ['a zone of the design', [prefer(term(ZONE, 'In', 'zone-a'))]],
  ['both constraints', [app(over({}, { topologyKey: ZONE }))]],
  ['anti-affinity for zones', [app({ ...over({}), ...podRule('podAntiAffinity', ZONE) })]],
  ['a hostname constraint and one worker per zone', [app(over({}))], zoned],
  [
    'a zone constraint and one worker',
    [app(over({ topologyKey: ZONE }))],
    { ...DEFAULT_DESIGN, workers: 1 },
  ],
  ['a hostname constraint and no zones', [app(over({}))], DEFAULT_DESIGN],
])('a workload is judged with %s', ([, objects, design]) => {
  expect(gapsOf(objects, design)).toEqual([]);
});

test('every workload’s volumes count toward an attach limit', () => {
  const volumes = [
    { name: 'a', persistentVolumeClaim: { claimName: 'a' } },
    { name: 'b', ephemeral: { volumeClaimTemplate: { spec: disk } } },
  ];
  const both = [stateful(disk), app({ volumes }, {}, 'other'), storageClass({})];
  expect([4, 5].map((count) => gapsOf([...both, attachLimit(count)]).length)).toEqual([2, 0]);
});

test('anti-affinity from an unjudged workload leaves its target unjudged', () => {
  const rival = app({ ...podRule('podAntiAffinity', HOST), schedulerName: 'a' }, {}, 'rival');
  expect(gapsOf([app(), rival])[1]?.why).toContain('anti-affinity of StatefulSet default/rival');
});

test('pod affinity to an unjudged workload isn’t judged either', () => {
  const [, gap] = gapsOf([
    app(podRule('podAffinity', HOST), {}, 'cache'),
    app({ runtimeClassName: 'kata' }),
  ]);
  expect(gap).toEqual({
    what: 'StatefulSet default/cache',
    why: expect.stringContaining('affinity to StatefulSet default/web'),
  });
});

test('no output calls a workload clear if it wasn’t judged', () => {
  const gap = { what: 'Deployment shop/web', why: 'Only one replica started.' };
  const healthy = makeDrill(zoned, manifests);
  const results = healthy.results.map((one) => ({
    ...one,
    baseline: { ...one.baseline, unjudged: [gap] },
  }));
  const drill = { ...healthy, results };
  const report = formatReport(drill);
  expect(report).toContain('failures. 1 item in the manifests wasn’t judged.');
  expect(report).toContain('**Deployment shop/web.** Only one replica started.');
  expect(report).toMatch(/^\| Lose zone-a .*\| 1 not judged /m);
  expect(report).toMatch(/^\| Lose worker-1 .*not judged/m);
  expect(JSON.parse(formatJsonReport(drill)).unjudged).toEqual([gap]);
  const cells = ['host/worker-1', 'zone/zone-a', 'partition/zone-a'].map((id) =>
    columnsOf(drill)
      .at(-1)!
      .verdictsOf(results.find(({ failure }) => failure.id === id)!)
      .map(({ text }) => text)
      .join(),
  );
  expect(cells).toEqual(['1 not judged', '1 not judged', '1 not judged']);
  const reasons = (['host', 'zone', 'maintenance'] as const).map((failOn) =>
    explainFailure(drill, { allowed: [], failOn }),
  );
  const reason = expect.stringContaining('shop/web wasn’t judged. Only one replica started.');
  expect(reasons).toEqual([reason, reason, reason]);
});
