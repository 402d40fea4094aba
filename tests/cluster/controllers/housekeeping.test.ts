import { describe, expect, it } from 'vitest';
import type {
  ClusterRole,
  Endpoints,
  EndpointSlice,
  HorizontalPodAutoscaler,
  Namespace,
  Pod,
  PodDisruptionBudget,
  ReplicaSet,
} from '../../../labs/cluster/api/index.ts';
import { HOLD_FINALIZERS, PODS, SharedLab, templateOf, workload } from './shared-lab.ts';

const CORE = '/api/v1/namespaces/default';
const SETS = '/apis/apps/v1/namespaces/default/replicasets';
const SLICES = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices';
const lab = SharedLab.open('housekeeping');

function createPod(spec: object = {}, metadata: object = {}): string {
  const name = lab.newName();
  lab.create(PODS, {
    ...templateOf(name, spec),
    metadata: { name, labels: { app: name }, ...metadata },
  });
  return name;
}

it.each([
  [9, 4, 'SucceededRescale'],
  [1, 2, 'SucceededRescale'],
  [4, 4, 'FailedGetResourceMetric'],
  [2, 2, 'FailedGetResourceMetric'],
  [0, 0, 'ScalingDisabled'],
])(
  'without metrics, an autoscaler with a range of 2 to 4 scales %i replicas to %i (%s)',
  (replicas, expected, reason) => {
    const name = lab.newName();
    const path = '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers';
    lab.create(SETS, workload(name, { replicas }));
    const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name };
    lab.create(path, {
      metadata: { name },
      spec: { scaleTargetRef, minReplicas: 2, maxReplicas: 4 },
    });
    lab.run(16);
    expect(lab.read<ReplicaSet>(`${SETS}/${name}`).spec.replicas).toBe(expected);
    expect(lab.read<HorizontalPodAutoscaler>(`${path}/${name}`).status?.conditions).toContainEqual(
      expect.objectContaining({ reason }),
    );
    lab.request('DELETE', `${path}/${name}`);
  },
);

it('an aggregated ClusterRole has the rules of the matching roles, each once', () => {
  const path = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
  const rule = (verb: string): object => ({ apiGroups: [''], resources: ['pods'], verbs: [verb] });
  const labels = { part: 'yes' };
  const rulesNow = (): unknown => {
    lab.run(0.5);
    return lab.read<ClusterRole>(`${path}/whole`).rules;
  };
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels: labels }] };
  lab.create(path, {
    metadata: { name: 'whole', labels },
    aggregationRule,
    rules: [rule('patch')],
  });
  lab.create(path, { metadata: { name: 'a', labels }, rules: [rule('get')] });
  lab.create(path, { metadata: { name: 'b', labels }, rules: [rule('get'), rule('list')] });
  lab.create(path, { metadata: { name: 'c' }, rules: [rule('delete')] });
  expect(rulesNow()).toEqual([rule('get'), rule('list')]);
  lab.request('DELETE', `${path}/b`);
  expect(rulesNow()).toEqual([rule('get')]);
});

it('the default ServiceAccount is recreated', () => {
  lab.request('DELETE', `${CORE}/serviceaccounts/default`);
  lab.run(0.5);
  expect(lab.has(`${CORE}/serviceaccounts/default`)).toBe(true);
});

describe('a Service', () => {
  function expose(app: string, spec: object): void {
    lab.create(`${CORE}/services`, {
      metadata: { name: app, labels: { app } },
      spec: { ports: [{ port: 80 }], ...spec },
    });
    lab.run(0.5);
  }

  it.each([
    ['without a selector', {}],
    [
      'of type ExternalName',
      { type: 'ExternalName', externalName: 'example.com', selector: { a: 'b' } },
    ],
  ])('%s gets neither slices nor Endpoints', (_case, spec) => {
    const app = lab.newName();
    expose(app, spec);
    expect([...lab.listOf(app, SLICES), ...lab.listOf(app, `${CORE}/endpoints`)]).toEqual([]);
  });

  it('that is headless has its EndpointSlices and Endpoints labelled as headless', () => {
    expose('headless', { clusterIP: 'None', selector: { a: 'b' } });
    const marked = [{ metadata: { labels: { 'service.kubernetes.io/headless': '' } } }];
    for (const path of [SLICES, `${CORE}/endpoints`])
      expect(lab.listOf('headless', path)).toMatchObject(marked);
  });

  it.each<[string, (path: string) => unknown]>([
    ['is relabeled', (path) => lab.patch(path, { metadata: { labels: { app: 'debug' } } })],
    [
      'turns unready',
      (path) =>
        lab.patch(`${path}/status`, {
          status: { conditions: [{ type: 'Ready', status: 'False' }] },
        }),
    ],
    ['starts terminating', (path) => lab.request('DELETE', path)],
  ])('drops the endpoint of a pod that %s', (_case, change) => {
    const app = createPod({ nodeName: 'silent' });
    lab.patch(`${PODS}/${app}/status`, {
      status: { podIP: '10.244.1.2', podIPs: [{ ip: '10.244.1.2' }] },
    });
    lab.makeReady(lab.listOf(app));
    expose(app, { selector: { app } });
    const ready = (): (string | undefined)[] =>
      [
        ...lab
          .listOf<EndpointSlice>(app, SLICES)
          .flatMap(({ endpoints }) => endpoints ?? [])
          .filter(({ conditions }) => conditions?.ready),
        ...(lab.read<Endpoints>(`${CORE}/endpoints/${app}`).subsets?.[0]?.addresses ?? []),
      ].map(({ nodeName }) => nodeName);
    expect(ready()).toEqual(['silent', 'silent']);
    change(`${PODS}/${app}`);
    lab.run(0.5);
    expect(ready()).toEqual([]);
  });

  it('leaves the slices of other managers alone', () => {
    const labels = { 'kubernetes.io/service-name': 'mixed' };
    const endpoints = [{ addresses: ['10.244.9.9'] }];
    lab.create(SLICES, { metadata: { name: 'manual', labels }, addressType: 'IPv4', endpoints });
    expose('mixed', { selector: { a: 'b' } });
    expect(lab.read(`${SLICES}/manual`)).toMatchObject({ endpoints });
  });
});

describe('the garbage collector', () => {
  const maps = `${CORE}/configmaps`;
  const owner = { apiVersion: 'v1', kind: 'ConfigMap' };

  it.each([
    [
      'deletes a dependent whose owner has another UID',
      { ...owner, name: 'kube-root-ca.crt' },
      false,
    ],
    [
      'keeps a dependent whose owner is of an unknown kind',
      { apiVersion: 'example.com/v1', kind: 'Widget', name: 'a' },
      true,
    ],
  ])('%s', (_rule, reference, isKept) => {
    const name = lab.newName();
    lab.create(maps, { metadata: { name, ownerReferences: [{ ...reference, uid: 'other' }] } });
    lab.run(0.5);
    expect(lab.has(`${maps}/${name}`)).toBe(isKept);
  });

  it.each([true, false])(
    'honours blockOwnerDeletion=%s during a foreground deletion',
    (blockOwnerDeletion) => {
      const name = lab.newName();
      const { uid } = lab.create(maps, { metadata: { name } }).metadata;
      const child = createPod(
        {},
        {
          finalizers: HOLD_FINALIZERS,
          ownerReferences: [{ ...owner, name, uid, blockOwnerDeletion }],
        },
      );
      lab.request('DELETE', `${maps}/${name}`, { body: { propagationPolicy: 'Foreground' } });
      lab.run(0.5);
      expect(lab.has(`${maps}/${name}`)).toBe(blockOwnerDeletion);
      expect(lab.read(`${PODS}/${child}`).metadata.deletionTimestamp).toBeDefined();
    },
  );
});

it('a terminating namespace names the resources and finalizers that remain', () => {
  const path = '/api/v1/namespaces/shop';
  lab.create('/api/v1/namespaces', { metadata: { name: 'shop' } });
  for (const name of ['a', 'b'])
    lab.create(`${path}/configmaps`, { metadata: { name, finalizers: HOLD_FINALIZERS } });
  lab.request('DELETE', path);
  lab.run(7);
  expect(
    lab.read<Namespace>(path).status?.conditions?.filter(({ status }) => status === 'True'),
  ).toMatchObject([
    {
      reason: 'SomeResourcesRemain',
      message: 'Some resources are remaining: configmaps. has 2 resource instances',
    },
    {
      reason: 'SomeFinalizersRemain',
      message:
        'Some content in the namespace has finalizers remaining: ' +
        'example.com/hold in 2 resource instances',
    },
  ]);
  for (const name of ['a', 'b'])
    lab.patch(`${path}/configmaps/${name}`, { metadata: { finalizers: null } });
});

it('a budget counts the replicas of the Deployment, not of its ReplicaSets', () => {
  const deployments = '/apis/apps/v1/namespaces/default/deployments';
  const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
  lab.create(deployments, workload('surge', { replicas: 2 }));
  lab.run(0.5);
  lab.patch(`${deployments}/surge`, { spec: { template: templateOf('surge', {}, 'v2') } });
  const spec = { maxUnavailable: 1, selector: { matchLabels: { app: 'surge' } } };
  lab.create(budgets, { metadata: { name: 'surge' }, spec });
  lab.run(1);
  expect(lab.listOf('surge')).toHaveLength(3);
  expect(lab.read<PodDisruptionBudget>(`${budgets}/surge`).status).toMatchObject({
    expectedPods: 2,
    desiredHealthy: 1,
  });
});

it('a stale DisruptionTarget is reset after two minutes, unless the kubelet set it', () => {
  const paths = ['EvictionByEvictionAPI', 'TerminationByKubelet'].map((reason) => {
    const path = `${PODS}/${createPod()}`;
    const conditions = [
      { type: 'DisruptionTarget', status: 'True', reason, lastTransitionTime: lab.now },
    ];
    lab.patch(`${path}/status`, { status: { conditions } });
    return path;
  });
  const statuses = (): unknown[] =>
    paths.map((path) => lab.read<Pod>(path).status?.conditions?.[0]?.status);
  lab.run(117);
  expect(statuses()).toEqual(['True', 'True']);
  lab.run(5);
  expect(statuses()).toEqual(['False', 'True']);
});

it('a pod on a missing node fails with DeletionByPodGC after 40 s', () => {
  const path = `${PODS}/${createPod({ nodeName: 'missing' }, { finalizers: HOLD_FINALIZERS })}`;
  lab.run(39);
  expect(lab.read<Pod>(path).status?.phase).toBe('Pending');
  lab.run(42);
  expect(lab.read<Pod>(path).status).toMatchObject({
    phase: 'Failed',
    conditions: [{ type: 'DisruptionTarget', reason: 'DeletionByPodGC' }],
  });
});

describe('a tainted node', () => {
  const taint = (name: string, taints: object[] | null): void =>
    lab.patch(`/api/v1/nodes/${name}`, { spec: { taints } });

  it.each([
    ['evicts for NoExecute', 'NoExecute', false, true],
    ['does not evict for NoSchedule', 'NoSchedule', false, false],
    ['does not evict if the taint is removed in time', 'NoExecute', true, false],
  ])('%s', (_rule, effect, isRemoved, isEvicted) => {
    const nodeName = lab.newName();
    lab.startKubelet(nodeName);
    lab.run(1);
    const tolerations = [
      { key: 'a', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 4 },
    ];
    const path = `${PODS}/${createPod({ nodeName, tolerations })}`;
    taint(nodeName, [{ key: 'a', effect }]);
    lab.run(3);
    expect(lab.read(path).metadata.deletionTimestamp).toBeUndefined();
    if (isRemoved) taint(nodeName, null);
    lab.run(2);
    expect(lab.read(path).metadata.deletionTimestamp !== undefined).toBe(isEvicted);
  });

  it("has the unschedulable taint while cordoned, and keeps the operator's taints", () => {
    lab.startKubelet('cordoned');
    lab.run(1);
    taint('cordoned', [{ key: 'own', effect: 'NoSchedule' }]);
    for (const unschedulable of [true, false]) {
      lab.patch('/api/v1/nodes/cordoned', { spec: { unschedulable } });
      lab.run(0.5);
      expect(lab.taints('cordoned')).toEqual([
        ...(unschedulable ? ['node.kubernetes.io/unschedulable:NoSchedule'] : []),
        'own:NoSchedule',
      ]);
    }
  });
});
