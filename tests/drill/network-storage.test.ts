// Which volumes follow a pod to another node, and which can fail with a node of their own.
import { expect, test } from 'vitest';
import { app, gapsOf, object, read } from './inputs.ts';

const [ONCE, MANY, ONE_POD] = ['ReadWriteOnce', 'ReadWriteMany', 'ReadWriteOncePod'];
const LONGHORN = 'driver.longhorn.io';
const NFS = 'nfs.csi.k8s.io';
const SERVICE = 'nfs.storage.svc.cluster.local';

const mounting = (source: object): object => app({ volumes: [{ name: 'd', ...source }] });
const claiming = (mode: string, spec: object): object[] => [
  mounting({ persistentVolumeClaim: { claimName: 'd' } }),
  object('v1', 'PersistentVolumeClaim', 'd', { spec: { accessModes: [mode], ...spec } }),
];
const provisioned = (mode: string, provisioner: string, parameters = {}): object[] => [
  ...claiming(mode, { storageClassName: 'a' }),
  object('storage.k8s.io/v1', 'StorageClass', 'a', { provisioner, parameters }),
];
const bound = (mode: string, spec: object): object[] => [
  ...claiming(mode, { volumeName: 'pv' }),
  object('v1', 'PersistentVolume', 'pv', { spec }),
];
const SUBDIR = 'cluster.local/nfs-subdir-external-provisioner';
const env = [
  { name: 'PROVISIONER_NAME', value: SUBDIR },
  { name: 'NFS_SERVER', value: SERVICE },
];
const labels = { app: 'subdir' };
const subdirProvisioner = object('apps/v1', 'Deployment', 'subdir', {
  spec: {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'a', image: 'a', env }] } },
  },
});

test.for<[string, string, object[]]>([
  ['nfs', MANY, provisioned(ONCE, NFS, { server: 'filer.example.com' })],
  ['nfs', MANY, provisioned(ONCE, 'efs.csi.aws.com')],
  ['nfs', MANY, provisioned(ONCE, 'cluster.local/nfs-subdir-external-provisioner')],
  ['nfs', MANY, bound(ONCE, { nfs: { server: '10.0.0.9', path: '/' } })],
  ['nfs', ONE_POD, provisioned(ONE_POD, NFS)],
  ['local', ONCE, provisioned(ONCE, 'ebs.csi.aws.com')],
  ['local', ONCE, provisioned(ONCE, LONGHORN, { numberOfReplicas: '3' })],
  [
    'local',
    ONCE,
    provisioned(ONCE, LONGHORN, { numberOfReplicas: '1', dataLocality: 'strict-local' }),
  ],
])('a claim is simulated as %s and %s (%#)', ([storageClassName, mode, objects]) => {
  expect(gapsOf(objects)).toEqual([]);
  expect(JSON.parse(read(objects).objects[0]!)).toMatchObject({
    spec: { storageClassName, accessModes: [mode] },
  });
});

test.for<[string, object[]]>([
  ['one Longhorn replica', provisioned(MANY, LONGHORN, { numberOfReplicas: '1' })],
  ['one Longhorn replica', provisioned(ONCE, LONGHORN, { numberOfReplicas: '1' })],
  [
    'one Longhorn replica',
    bound(ONCE, { csi: { driver: LONGHORN, volumeAttributes: { numberOfReplicas: '1' } } }),
  ],
  ['Rook’s pods', provisioned(MANY, 'rook-ceph.cephfs.csi.ceph.com')],
  ['Rook’s pods', provisioned(MANY, 'openshift-storage.cephfs.csi.ceph.com')],
  ['inside the cluster', [...provisioned(MANY, SUBDIR), subdirProvisioner]],
  ['share manager', provisioned(MANY, LONGHORN)],
  ['NFS server pod', provisioned(MANY, 'cluster.local/nfs-server-provisioner')],
  ['NFS server pod', provisioned(ONCE, 'example.com/nfs')],
  ['inside the cluster', provisioned(MANY, NFS, { server: SERVICE })],
  ['inside the cluster', provisioned(MANY, 'smb.csi.k8s.io', { source: '//smb.a.svc/share' })],
  ['inside the cluster', bound(MANY, { nfs: { server: SERVICE, path: '/' } })],
  ['inside the cluster', [mounting({ nfs: { server: SERVICE, path: '/' } })]],
])('storage %# isn’t judged: %s', ([why, objects]) => {
  expect(gapsOf(objects)).toEqual([
    { what: 'StatefulSet default/web', why: expect.stringContaining(why) },
  ]);
});
