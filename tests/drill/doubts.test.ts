// What a drill leaves out, although it could change the verdict, never passes `--fail-on`.
import { expect, test } from 'vitest';
import { explainFailure } from '../../labs/drill/command/options.ts';
import { makeDrill, zoned } from '../designer/fake-drill.ts';
import { app, containers, gapsOf, labelSelector, object, read } from './inputs.ts';

const onHost = (hostPath: object, ...mounts: object[]): object =>
  app({
    volumes: [{ name: 'data', hostPath }],
    containers: (mounts.length > 0 ? mounts : [{}]).map((mount, at) => ({
      name: `c${at}`,
      volumeMounts: [{ name: 'data', mountPath: '/data', ...mount }],
    })),
  });
const data = { path: '/srv/data' };
const agent = {
  ...app({ volumes: [{ name: 'data', hostPath: data }] }, { replicas: undefined }),
  kind: 'DaemonSet',
};
const sharedHostPath = [
  app({ volumes: [{ name: 'd', persistentVolumeClaim: { claimName: 'd' } }] }),
  object('v1', 'PersistentVolumeClaim', 'd', { spec: { accessModes: ['ReadWriteMany'] } }),
  object('v1', 'PersistentVolume', 'pv', { spec: { hostPath: data } }),
];
const rule = (resource: string, operation = 'CREATE', group = ''): object => ({
  rules: [
    { operations: [operation], apiGroups: [group], apiVersions: ['*'], resources: [resource] },
  ],
});
const admission = (kind: string, rest: object): object =>
  object('admissionregistration.k8s.io/v1', kind, 'guard', rest);
const webhook = (fields: object, type = 'Validating'): object =>
  admission(`${type}WebhookConfiguration`, { webhooks: [{ ...rule('pods'), ...fields }] });
const policy = (resource: string): object =>
  admission('ValidatingAdmissionPolicy', {
    spec: { matchConstraints: { resourceRules: (rule(resource) as { rules: object }).rules } },
  });
const open = { failurePolicy: 'Ignore' };
const optIn = { namespaceSelector: { matchLabels: { guarded: 'yes' } } };
const namespace = (labels: object): object => object('v1', 'Namespace', 'default', {}, { labels });
const labeled = (labels: object): object =>
  app({}, { template: { metadata: { labels: { app: 'web', ...labels } }, spec: { containers } } });
const onClass = (replicas: number): object => {
  const claim = { metadata: { name: 'd' }, spec: { storageClassName: 'ssd' } };
  return app({}, { replicas, volumeClaimTemplates: [claim] });
};
const budget = (spec: object): object =>
  object('policy/v1', 'PodDisruptionBudget', 'web', { spec: { selector: labelSelector, ...spec } });
const GUARD = 'ValidatingWebhookConfiguration/guard';

function failureOf(objects: readonly object[], option = ''): string | undefined {
  const allowed = option.toLowerCase().split(',');
  return explainFailure(makeDrill(zoned, read(objects, allowed)), { allowed, failOn: 'host' });
}

test.for<[string, object[]]>([
  ['hostPath/default/web', [onHost(data)]],
  ['hostPath/default/web', [{ ...onHost(data), kind: 'Deployment' }]],
  ['hostPath/default/web', [onHost(data, { readOnly: true }, {})]],
  ['hostPath/default/web', [onHost({ path: '/var/logistics' })]],
  ['hostPath/default/web', [onHost({ path: '/run/media/disk' })]],
  ['hostPath/default/web', [onHost({ path: '/dev/sdb', type: 'BlockDevice' })]],
  ['hostPath/default/web', sharedHostPath],
  [GUARD, [app(), webhook({})]],
  [GUARD, [app(), webhook({ failurePolicy: 'Fail', objectSelector: labelSelector })]],
  [GUARD, [app(), webhook(rule('*', '*', '*'))]],
  [GUARD, [app(), webhook(rule('pods/eviction'))]],
  [GUARD, [app(), webhook(rule('leases', 'UPDATE', 'coordination.k8s.io'))]],
  [GUARD, [app(), webhook(optIn)]],
  [GUARD, [app(), webhook(optIn), namespace({ guarded: 'yes' })]],
  ['MutatingWebhookConfiguration/guard', [app(), webhook(open, 'Mutating')]],
  ['ValidatingAdmissionPolicy/guard', [app(), policy('pods')]],
  ['sidecar/default/web', [labeled({ 'sidecar.istio.io/inject': 'true' })]],
  ['readinessGates/default/web', [app({ readinessGates: [{ conditionType: 'a.io/b' }] })]],
  ['StorageClass/ssd', [onClass(2)]],
  ['duplicate/default/web', [app({}, { replicas: 1 }), app()]],
  [`hostPath/default/web,${GUARD}`, [onHost(data), webhook({})]],
])('case %# fails until %s is allowed, and is then judged', ([option, objects]) => {
  expect(gapsOf(objects).at(-1)?.what).toMatch(/^(?:Deployment|StatefulSet) default\/web$/);
  expect(failureOf(objects)).toContain(`\`--allow-unjudged ${option}\``);
  for (const allowed of [option, option.replaceAll(/\/[^,]*/g, '')]) {
    expect(failureOf(objects, allowed)).toBeUndefined();
    const { unjudged } = read(objects, allowed.toLowerCase().split(','));
    const listed = unjudged.map(({ what }) => what.replace(' ', '/'));
    expect(listed.toSorted()).toEqual(option.split(',').toSorted());
  }
});

test.for<[string, object[]]>([
  ['nothing special', [app()]],
  ['a read-only hostPath', [onHost(data, { readOnly: true })]],
  ['a node agent’s state', [agent]],
  ['the node’s logs', [onHost({ path: '/var/log/web' })]],
  ['a socket', [onHost({ path: '/var/run/docker.sock' })]],
  ['a socket elsewhere', [onHost({ path: '/opt/agent', type: 'Socket' })]],
  ['a webhook that fails open', [app(), webhook(open)]],
  ['a webhook for a custom resource', [app(), webhook(rule('*', '*', 'cert-manager.io'))]],
  ['a webhook for `kubectl exec`', [app(), webhook(rule('pods/exec', 'CONNECT'))]],
  ['a webhook for other pods', [app(), webhook({ objectSelector: { matchLabels: { a: 'b' } } })]],
  ['a namespace that hasn’t opted in', [app(), webhook(optIn), namespace({})]],
  [
    'a webhook for another namespace',
    [
      app(),
      webhook({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'a' } } }),
    ],
  ],
  ['a policy for Services', [app(), policy('services')]],
  ['injection turned off', [labeled({ 'sidecar.istio.io/inject': 'false' })]],
  ['one volume of an undefined class', [onClass(1)]],
  ['the same definition twice', [app(), app()]],
  ['an unknown field that can’t move it', [app({ securityContext: { newRule: true } })]],
])('a workload passes with %s', ([, objects]) => {
  expect(gapsOf(objects)).toEqual([]);
  expect(failureOf(objects)).toBeUndefined();
});

const podWithoutStatus = object(
  'v1',
  'Pod',
  'web-0',
  { spec: { containers, nodeName: 'n1' } },
  { uid: 'a' },
);

test.for<[string, object[]]>([
  [GUARD, [webhook(rule('nodes', 'UPDATE'))]],
  [GUARD, [webhook(rule('configmaps'))]],
  ['PodDisruptionBudget/default/web', [app(), budget({ minAvaliable: 2 })]],
  ['PodDisruptionBudget/default/web', [app(), budget({ minAvailable: 2 }), budget({})]],
  ['StatefulSet/default/web', [app({}, { replica: 1 })]],
  ['StatefulSet/default/web', [app({ containers: [{ name: 'a', resources: { request: {} } }] })]],
  ['podStatus/default/web-0', [podWithoutStatus]],
])('case %# lists %s as not judged', ([id, objects]) => {
  const reason = `${id.replace('/', ' ')} wasn’t judged`;
  expect(failureOf(objects, 'Pod')).toContain(reason);
  expect(failureOf(objects, `Pod,${id}`) ?? '').not.toContain('wasn’t judged');
});

test('allowing one cause hides neither another nor another workload’s', () => {
  expect(failureOf([onHost(data), webhook({})], 'hostPath')).toContain('fails closed');
  expect(failureOf([onHost(data)], 'hostPath/default/other')).toContain('lost with the node');
});

test('an allowed workload is still tested, so that its findings count', () => {
  expect(read([onHost(data)], ['statefulset'])).toMatchObject({
    unjudged: [],
    warnings: [expect.stringContaining('ignore `hostPath`: StatefulSet default/web')],
  });
});

test('many objects of one kind can be allowed by name', () => {
  const names = [...'abcdef'];
  const jobs = names.map((name) => object('batch/v1', 'Job', name));
  const ids = names.map((name) => `Job/default/${name}`);
  expect(failureOf(jobs, ids.join())).toBeUndefined();
  expect(failureOf(jobs, ids.slice(1).join())).toContain('Job default/a wasn’t judged');
});

test.for([null, 3, [null], [{ rules: 'a' }], [{ ...rule('pods'), objectSelector: [] }]])(
  'malformed webhooks don’t stop the drill (%#)',
  (webhooks) => {
    const { names } = read([app(), admission('ValidatingWebhookConfiguration', { webhooks })]);
    expect(names).toHaveLength(1);
  },
);
