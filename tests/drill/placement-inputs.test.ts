// Each input that decides placement is simulated, or leaves its workload unjudged.
import { expect, test } from 'vitest';
import { requestsOf, shapeOf, type Pod } from '../../labs/cluster/api/index.ts';
import { fieldTable } from '../../labs/drill/manifests/field-table.ts';
import { app, containers, gapsOf, HOST, labelSelector, object, read, ZONE } from './inputs.ts';

const objectsOf = (...all: object[]): unknown[] => read(all).objects.map((one) => JSON.parse(one));
const needing = (requests: object): object => ({
  containers: [{ name: 'app', resources: { requests } }],
});
const web = { kind: 'StatefulSet', name: 'web' };
const keda = (spec: object): object =>
  object('keda.sh/v1alpha1', 'ScaledObject', 'a', { spec: { scaleTargetRef: web, ...spec } });
const paused = (suffix: string, value: string): object => ({
  ...keda({ minReplicaCount: 3 }),
  metadata: { name: 'a', annotations: { [`autoscaling.keda.sh/paused${suffix}`]: value } },
});
const hpa = (scaleTargetRef: object): object =>
  object('autoscaling/v2', 'HorizontalPodAutoscaler', 'a', { spec: { scaleTargetRef } });
const vpa = (spec: object): object =>
  object('autoscaling.k8s.io/v1', 'VerticalPodAutoscaler', 'a', {
    spec: { targetRef: web, ...spec },
  });
const perContainer = (...containerPolicies: object[]): object =>
  vpa({ resourcePolicy: { containerPolicies } });
const allOff = { containerName: '*', mode: 'Off' };
const scheduler = (profile: object): object =>
  object('kubescheduler.config.k8s.io/v1', 'KubeSchedulerConfiguration', '', {
    profiles: [profile],
  });
const kyverno = (action: string): object =>
  object('kyverno.io/v1', 'ClusterPolicy', 'a', {
    spec: { rules: [{ [action]: { nodeSelector: {} } }] },
  });
const policyIn = (namespace: string, kind = 'Policy'): object => ({
  ...kyverno('mutate'),
  kind,
  metadata: { name: 'a', namespace },
});
const rollout = (pod: object): object => ({
  ...app(pod, {}, 'canary'),
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Rollout',
});
const ranked = (cpu: string): object =>
  app({ priorityClassName: 'high', ...needing({ cpu }) }, { replicas: 6 }, 'ranked');
const apart = {
  requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: HOST, labelSelector }],
};
const inRole = (name: string): object =>
  app(
    {},
    {
      selector: labelSelector,
      template: { metadata: { labels: { app: 'web', name } }, spec: { containers } },
    },
    name,
  );
const reasonFor = (objects: object[]): string | undefined =>
  gapsOf(objects).find(({ what }) => what.endsWith('/web'))?.why;

test.for(Object.entries(fieldTable))('the table lists each field of %s once', ([type, lists]) => {
  // This loads the rest of the schema.
  read([app()]);
  const shape = shapeOf(type);
  const fields = shape.is === 'struct' ? [...shape.fields.keys()] : [];
  expect(Object.values(lists).join(' ').split(/\s+/).toSorted()).toEqual(fields.toSorted());
});

test.for<[string, object[]]>([
  ['another scheduler, `volcano`', [app({ schedulerName: 'volcano' })]],
  ['schedulingGates`', [app({ schedulingGates: [{ name: 'a' }] })]],
  ['nodeSelecter`', [app({ nodeSelecter: { a: 'b' } })]],
  ['`spec.paused`', [{ ...app({}, { paused: true }), kind: 'Deployment' }]],
  ['isn’t Linux', [app({ os: { name: 'windows' } })]],
  ['`a.io/gpu`', [app({ containers: [{ name: 'a', resources: { limits: { 'a.io/gpu': 1 } } }] })]],
  ['no disk size', [app(needing({ 'ephemeral-storage': '10Gi' }))]],
  [
    'node-selector`',
    [
      app(),
      object(
        'v1',
        'Namespace',
        'default',
        {},
        { annotations: { 'scheduler.alpha.kubernetes.io/node-selector': 'a=b' } },
      ),
    ],
  ],
  ['to zero', [app(), keda({})]],
  ['to zero', [app(), keda({ minReplicaCount: 2, idleReplicaCount: 0 })]],
  ['VerticalPodAutoscaler', [app(), vpa({})]],
  ['VerticalPodAutoscaler', [app(), perContainer(allOff, { containerName: 'app' })]],
  ['VerticalPodAutoscaler', [app(), perContainer({ ...allOff, containerName: 'proxy' })]],
  ['paused it at zero', [app(), paused('-replicas', '0')]],
  ['paused it at an unknown', [app(), paused('', 'true')]],
  ['Policy `a`', [app(), policyIn('default')]],
  ['Policy `a`', [app(), policyIn('')]],
  ['ClusterPolicy `a`', [app(), policyIn('other', 'ClusterPolicy')]],
  ['default scheduler', [app(), scheduler({ pluginConfig: [{}] })]],
  ['ClusterPolicy `a`', [app(), kyverno('mutate')]],
  ['room with Rollout', [app(), rollout(needing({ cpu: 2 }))]],
  ['room with StatefulSet', [app(), app(needing({ cpu: '100m' }), { replicas: 299 }, 'large')]],
  ['anti-affinity of Rollout', [app(), rollout({ affinity: { podAntiAffinity: apart } })]],
  [
    'shares a PodDisruptionBudget',
    [
      app(),
      rollout({}),
      object('policy/v1', 'PodDisruptionBudget', 'a', { spec: { selector: {} } }),
    ],
  ],
  ['PriorityClass `high`', [app(), ranked('1')]],
  [
    'PriorityClass `high`',
    [
      app({ priorityClassName: 'high' }),
      object('v1', 'ResourceQuota', 'a', { spec: { scopes: ['PriorityClass'] } }),
    ],
  ],
  ['also matches', [inRole('web'), inRole('other')]],
])('input %# isn’t judged: %s', ([why, objects]) => {
  expect(reasonFor(objects)).toContain(why);
});

test.for<[string, object[]]>([
  ['empty fields', [{ ...app({ schedulingGates: [] }, { paused: false }), kind: 'Deployment' }]],
  ['a little ephemeral storage', [app(needing({ 'ephemeral-storage': '50Mi' }))]],
  ['recommendations only', [app(), vpa({ updatePolicy: { updateMode: 'Off' } })]],
  ['another workload’s autoscaler', [app(), vpa({ targetRef: { name: 'other' } })]],
  ['another scheduler’s profile', [app(), scheduler({ schedulerName: 'a', plugins: {} })]],
  ['autoscaling off for every container', [app(), perContainer(allOff)]],
  ['another namespace’s policy', [app(), policyIn('other')]],
  ['a policy that only validates', [app(), kyverno('validate')]],
  ['room for what didn’t run', [app(), rollout(needing({ cpu: '100m' }))]],
  ['an undefined priority and plenty of room', [app(), ranked('100m')]],
])('a workload is judged with %s', ([, objects]) => {
  expect(reasonFor(objects)).toBeUndefined();
});

const scheduling = { nodeSelector: { [ZONE]: 'zone-a' }, tolerations: [{ operator: 'Exists' }] };
const kata = object('node.k8s.io/v1', 'RuntimeClass', 'kata', {
  overhead: { podFixed: { cpu: '250m' } },
  scheduling,
});
const sandboxed = { runtimeClassName: 'kata' };

test.for<[object, number]>([
  [sandboxed, 750],
  [{ ...sandboxed, initContainers: [{ name: 'a', resources: { requests: { cpu: 1 } } }] }, 1_250],
  [{ ...sandboxed, resources: { requests: { cpu: 1 } } }, 1_250],
  [{ resources: { limits: { cpu: 1 } } }, 500],
  [{ containers, resources: { limits: { cpu: 1 } } }, 1_000],
  [{ ...needing({ cpu: 0 }), resources: { limits: { cpu: 1 } } }, 0],
])('%j requests %im', ([pod, millicores]) => {
  const objects = [app({ ...needing({ cpu: '500m' }), ...pod }), kata];
  const [reduced] = objectsOf(...objects) as { spec: { template: Pod } }[];
  expect(requestsOf(reduced!.spec.template).get('cpu')).toBe(millicores);
  expect(gapsOf(objects)).toEqual([]);
});

test('a RuntimeClass adds its node selector and tolerations', () => {
  expect(objectsOf(app(sandboxed), kata)).toMatchObject([
    { spec: { template: { spec: scheduling } } },
  ]);
});

test('a StorageClass keeps its zones', () => {
  const limit = (key: string): object => ({
    allowedTopologies: [{ matchLabelExpressions: [{ key, values: ['zone-a'] }] }],
  });
  const using = (storageClassName: string): object => ({
    volumeClaimTemplates: [{ metadata: { name: 'd' }, spec: { storageClassName } }],
  });
  const stateful = app({}, using('ssd'));
  const ssd = object('storage.k8s.io/v1', 'StorageClass', 'ssd', limit('topology.gke.io/zone'));
  expect(objectsOf(stateful, ssd)).toMatchObject([
    { metadata: { name: 'local-ssd' }, ...limit(ZONE) },
    { spec: using('local-ssd') },
  ]);
  expect(gapsOf([stateful, ssd])).toEqual([]);
  expect(reasonFor([stateful])).toContain('`ssd` isn’t in the manifests');
});

test('a shared claim of an undefined class isn’t judged', () => {
  const spec = { storageClassName: 'gp3', accessModes: ['ReadWriteMany'] };
  const objects = [app({}, { volumeClaimTemplates: [{ metadata: { name: 'd' }, spec }] })];
  expect(gapsOf(objects)).toMatchObject([{ why: expect.stringContaining('`gp3` isn’t in the') }]);
});

test('KEDA’s minimum is the number of replicas', () => {
  expect(objectsOf(app(), keda({ minReplicaCount: 1 }))).toMatchObject([{ spec: { replicas: 1 } }]);
});

test.for<[object, number, string]>([
  [paused('-replicas', '1'), 1, '`paused-replicas`'],
  [paused('', 'false'), 3, '`minReplicaCount`'],
  [hpa({ ...web, kind: 'statefulset' }), 1, '`minReplicas`'],
  [
    keda({ scaleTargetRef: { ...web, kind: 'statefulset' }, minReplicaCount: 1 }),
    1,
    '`minReplicaCount`',
  ],
  [hpa({ ...web, name: 'wbe' }), 2, 'ignored: StatefulSet default/wbe'],
  [keda({ scaleTargetRef: { name: 'web' } }), 2, 'ignored: Deployment default/web'],
  [vpa({ targetRef: { ...web, name: 'wbe' } }), 2, 'ignored: StatefulSet default/wbe'],
])('autoscaler %# is applied or reported', ([autoscaler, replicas, warning]) => {
  expect(objectsOf(app(), autoscaler)).toMatchObject([{ spec: { replicas } }]);
  expect(read([app(), autoscaler]).warnings).toEqual([expect.stringContaining(warning)]);
});

test('an autoscaler’s target can be a custom resource', () => {
  expect(read([rollout({}), hpa({ kind: 'Rollout', name: 'canary' })]).warnings).toEqual([]);
});

test('a ReplicaSet that selects by expression is still spread', () => {
  const selector = { matchExpressions: [{ key: 'app', operator: 'Exists' }] };
  const set = { ...app({}, { selector }), kind: 'ReplicaSet' };
  expect(objectsOf(set)).toMatchObject([{ spec: { selector: labelSelector } }]);
});

test('a Job’s requests get a warning', () => {
  const job = { ...app(needing({ cpu: 1 })), apiVersion: 'batch/v1', kind: 'Job' };
  expect(read([job]).warnings).toEqual([expect.stringContaining('room that wasn’t counted')]);
});

test.for<[number | undefined, object, object]>([
  [3, keda({ minReplicaCount: 3 }), {}],
  [1, paused('-replicas', '1'), {}],
  [undefined, keda({}), {}],
  [undefined, hpa(web), {}],
  [undefined, keda({ minReplicaCount: 3 }), { observedGeneration: 1 }],
])('`replicas: 0` becomes %s with autoscaler %#', ([replicas, autoscaler, status]) => {
  const objects = objectsOf({ ...app({}, { replicas: 0 }), status }, autoscaler);
  expect(objects).toMatchObject(replicas ? [{ spec: { replicas } }] : []);
});

test.for<[string, string, object[]]>([
  ['', 'StatefulSet default/web', [keda({})]],
  ['scaledobject', 'ScaledObject a', [keda({})]],
  ['verticalpodautoscaler', 'VerticalPodAutoscaler a', [vpa({})]],
  ['clusterpolicy/a', 'ClusterPolicy a', [kyverno('mutate')]],
  ['scaledobject,statefulset', 'StatefulSet default/web', [keda({})]],
])('--allow-unjudged "%s" leaves only %s unjudged', ([allowed, what, objects]) => {
  expect(read([app(), ...objects], allowed.split(',')).unjudged).toMatchObject([{ what }]);
});

test('allowing one object doesn’t hide another’s effect', () => {
  expect(read([app(), keda({}), vpa({})], ['scaledobject']).unjudged).toContainEqual({
    what: 'StatefulSet default/web',
    why: expect.stringContaining('VerticalPodAutoscaler'),
  });
});

test.for(['istio.io/rev', 'istio-injection', 'kuma.io/sidecar-injection', 'dapr.io/enabled'])(
  'the label %s asks for a sidecar, which isn’t judged',
  (key) => {
    const labels = { app: 'web', [key]: 'stable' };
    const labeled = app({}, { template: { metadata: { labels }, spec: { containers } } });
    const namespace = object('v1', 'Namespace', 'default', {}, { labels });
    for (const objects of [[labeled], [app(), namespace]]) {
      expect(reasonFor(objects)).toContain('injected sidecar');
    }
  },
);
