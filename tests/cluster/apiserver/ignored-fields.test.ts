import { expect, test } from 'vitest';
import { shapeOf, type KubeObject } from '../../../labs/cluster/api/index.ts';
import { ignoredFields } from '../../../labs/cluster/apiserver/handlers/ignored-field-table.ts';
import { checkIgnoredFields } from '../../../labs/cluster/apiserver/handlers/ignored-fields.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';

test('setting a field that has no effect in the lab gives a warning', () => {
  const lab = new LabDriver();
  lab.run('! open wish');
  const run = (name: string, securityContext: object): string[] => {
    const overrides = JSON.stringify({ spec: { securityContext } });
    return lab.run(`$ kubectl run ${name} --image=nginx --overrides='${overrides}'`);
  };
  expect(run('user', { runAsUser: 1000 })).toEqual([
    'Warning: spec.securityContext.runAsUser is not modelled in this lab',
    'pod/user created',
  ]);
  expect(run('root', { runAsUser: 0 })).toEqual(['pod/root created']);
  const container = {
    name: 'c',
    image: 'nginx',
    volumeMounts: [{ name: 'v', mountPath: '/v', readOnly: true, subPathExpr: 'logs' }],
    readinessProbe: { httpGet: { port: 80, httpHeaders: [{ name: 'Host', value: 'web' }] } },
  };
  const spec = JSON.stringify({
    spec: { containers: [container], volumes: [{ name: 'v', emptyDir: {} }] },
  });
  expect(lab.run(`$ kubectl run c --image=nginx --overrides='${spec}'`).toSorted()).toEqual([
    ...['readinessProbe.httpGet.httpHeaders', 'volumeMounts[0].subPathExpr'].map(
      (path) => `Warning: spec.containers[0].${path} is not modelled in this lab`,
    ),
    'pod/c created',
  ]);
  expect(lab.run('$ kubectl get pod user -o name')).toEqual(['pod/user']);
});

function pathsIn(kind: string, object: object, old?: object): string[] {
  const warnings = checkIgnoredFields(kind, object as KubeObject, old as KubeObject | undefined);
  return warnings.map((warning) => warning.replace(' is not modelled in this lab', ''));
}

test.each(Object.entries(ignoredFields))(
  'every field listed as ignored for %s exists in that type',
  (type, entries) => {
    const shape = shapeOf(type);
    const names = entries.split(/\s+/).map((entry) => entry.split('=')[0]!);
    expect(names.filter((name) => shape.is !== 'struct' || !shape.fields.has(name))).toEqual([]);
  },
);

test.each<[string, object, string[]]>([
  ['Pod', { spec: { hostUsers: false, hostIPC: false } }, ['spec.hostUsers']],
  ['Pod', { spec: { hostUsers: true, securityContext: { sysctls: [] } } }, []],
  [
    'Pod',
    { spec: { volumes: [{ secret: { defaultMode: 420 } }, { iscsi: {} }] } },
    ['spec.volumes[1].iscsi'],
  ],
  ['Pod', { spec: { volumes: [{ nfs: {} }, { persistentVolumeClaim: {} }] } }, []],
  ['Deployment', { spec: { strategy: { rollingUpdate: { maxSurge: 1 } } } }, []],
  [
    'DaemonSet',
    { spec: { updateStrategy: { rollingUpdate: { maxSurge: 1 } } } },
    ['spec.updateStrategy.rollingUpdate.maxSurge'],
  ],
  ['CronJob', { spec: { timeZone: 'Etc/UTC' } }, []],
  ['CronJob', { spec: { timeZone: 'Europe/Berlin' } }, ['spec.timeZone']],
  ['Service', { spec: { ipFamilies: ['IPv4'], ipFamilyPolicy: 'SingleStack' } }, []],
  ['Service', { spec: { ipFamilies: ['IPv4', 'IPv6'] } }, ['spec.ipFamilies']],
  [
    'Service',
    { metadata: { annotations: { 'service.beta.kubernetes.io/a': 'b', team: 'shop' } } },
    ['metadata.annotations[service.beta.kubernetes.io/a]'],
  ],
  [
    'Pod',
    { spec: { containers: [{ resources: { limits: { 'ephemeral-storage': '1Gi' } } }] } },
    ['spec.containers[0].resources.limits[ephemeral-storage]'],
  ],
  [
    'Service',
    { spec: { ports: [{ protocol: 'UDP' }, { protocol: 'SCTP' }] } },
    ['spec.ports[1].protocol'],
  ],
  ['Endpoints', { subsets: [{}] }, ['subsets']],
  ['ConfigMap', { data: { 'kubernetes.io/egress-bandwidth': '1M' } }, []],
])('a %s with %j gets warnings for the fields %j', (kind, object, paths) => {
  expect(pathsIn(kind, object)).toEqual(paths);
});

test('an update warns only about the settings that it changes', () => {
  const old = { spec: { securityContext: { runAsUser: 1, fsGroup: 1 } } };
  const object = { spec: { securityContext: { runAsUser: 1, fsGroup: 2 } } };
  expect(pathsIn('Pod', object, old)).toEqual(['spec.securityContext.fsGroup']);
});
