import { describe, expect, it } from 'vitest';
import { encodeBase64, type Pod } from '../../../labs/cluster/api/index.ts';
import { Kernel, never, wait } from '../../../labs/cluster/kernel/index.ts';
import type { ApiObjects } from '../../../labs/cluster/kubelet/api-objects.ts';
import { readPodField } from '../../../labs/cluster/kubelet/pod-field.ts';
import { payloadOf, type PayloadSource } from '../../../labs/cluster/kubelet/volumes/payload.ts';
import { mountsOf, setUpVolumes } from '../../../labs/cluster/kubelet/volumes/volumes.ts';
import { MountedFiles } from '../../../labs/cluster/machine/mounted-files.ts';
import { bareMachine, webPod } from './fakes.ts';

const TIMEOUT = 'failed to sync configmap cache: timed out waiting for the condition';
const ROOT = '/var/lib/kubelet/pods/uid/volumes/kubernetes.io~';
const stored: Readonly<Record<string, object | string>> = {
  'configmap shop/app': { data: { a: '1' }, binaryData: { b: encodeBase64('2') } },
  'configmap shop/next': { data: { a: '3' } },
  'configmap shop/slow': TIMEOUT,
  'secret shop/app': { data: { a: encodeBase64('hidden') } },
};
const objects = {
  *get(kind: string, namespace: string, name: string) {
    return stored[`${kind} ${namespace}/${name}`] ?? `${kind} "${name}" not found`;
  },
  *token() {
    return { token: 'jwt' };
  },
} as unknown as ApiObjects;

describe('a volume', () => {
  const items = ['z', 'a'].map((key) => ({ key, path: `dir/${key}` }));
  const app = { configMap: { name: 'app' } };

  it.each<[PayloadSource, object | string]>([
    [app, { a: '1', b: '2' }],
    [{ configMap: { name: 'app', items: items.slice(1) } }, { 'dir/a': '1' }],
    [{ configMap: { name: 'app', items } }, 'configmap references non-existent config key: z'],
    [{ configMap: { name: 'app', items, optional: true } }, { 'dir/a': '1' }],
    [{ configMap: { name: 'gone' } }, 'configmap "gone" not found'],
    [{ configMap: { name: 'gone', optional: true } }, {}],
    [{ configMap: { name: 'slow', optional: true } }, TIMEOUT],
    [{ secret: { secretName: 'app' } }, { a: 'hidden' }],
    [{ secret: { secretName: 'app', items } }, 'references non-existent secret key: z'],
    [{ secret: { secretName: 'gone' } }, 'secret "gone" not found'],
    [{ secret: { secretName: 'gone', optional: true } }, {}],
    [{ projected: { sources: [app, { secret: { name: 'app' } }] } }, { a: 'hidden', b: '2' }],
    [{ projected: { sources: [app, { secret: { name: 'gone' } }] } }, 'secret "gone" not found'],
    [{ projected: { sources: [{ serviceAccountToken: { path: 't' } }] } }, { t: 'jwt' }],
  ])('with the source %j contains the files %j', (source, expected) => {
    expect(payloadOf(objects, webPod(), source).next().value).toStrictEqual(expected);
  });
});

describe('setting up volumes', () => {
  const newMachine = () => bareMachine(new Kernel('volumes'), { '/srv/file': 'kept' });
  const failed = (path: string, what: string): string =>
    'MountVolume.SetUp failed for volume "v" : ' +
    `hostPath type check failed: ${path} is not a ${what}`;

  it.each([
    ['', '/srv/new', undefined, 'directory'],
    ['', '/srv/file', undefined, 'kept'],
    ['Directory', '/srv', undefined, 'directory'],
    ['Directory', '/srv/new', 'directory', undefined],
    ['Directory', '/srv/file', 'directory', 'kept'],
    ['DirectoryOrCreate', '/srv/new/deep', undefined, 'directory'],
    ['DirectoryOrCreate', '/srv/file', 'directory', 'kept'],
    ['File', '/srv/file', undefined, 'kept'],
    ['File', '/srv/new', 'file', undefined],
    ['File', '/srv', 'file', 'directory'],
    ['FileOrCreate', '/srv/new', undefined, ''],
    ['FileOrCreate', '/srv/file', undefined, 'kept'],
    ['Socket', '/srv/file', 'socket file', 'kept'],
  ])(
    'checks hostPath type "%s" at %s (missing: %s), and the path then holds %j',
    (type, path, lacks, left) => {
      const machine = newMachine();
      const pod = webPod({ volumes: [{ name: 'v', hostPath: { path, type } }] });
      expect(setUpVolumes(machine, objects, pod).next().value).toBe(lacks && failed(path, lacks));
      expect(machine.files.isDirectory(path) ? 'directory' : machine.files.read(path)).toBe(left);
    },
  );

  it.each([
    ['Socket', '/run/app.sock', undefined],
    ['Socket', '/var/run/app.sock', undefined],
    ['Socket', '/run/other.sock', 'socket file'],
    ['File', '/run/app.sock', 'file'],
  ])(
    'checks hostPath type %s at %s when /run/app.sock is a socket (missing: %s)',
    (type, path, lacks) => {
      const machine = newMachine();
      const server = machine.spawn({ argv: ['app'], streams: [], program: () => wait(never) });
      machine.sockets.listen(server, '/run/app.sock', {});
      const pod = webPod({ volumes: [{ name: 'v', hostPath: { path, type } }] });
      expect(setUpVolumes(machine, objects, pod).next().value).toBe(lacks && failed(path, lacks));
    },
  );

  it.each([
    ['/srv/file', ['file']],
    ['/run/app.sock', []],
  ])('when %s is mounted over /srv/file, /srv lists %j', (from, expected) => {
    const own = newMachine().files;
    const files = new MountedFiles(
      () => own,
      () => newMachine().files,
      [{ at: '/srv/file', from }],
    );
    expect(files.list('/srv')).toEqual(expected);
  });

  it("updates changed keys and removes deleted ones, but keeps an emptyDir's files", () => {
    const machine = newMachine();
    const sync = (name: string) => {
      const volumes = [
        { name: 'e', emptyDir: {} },
        { name: 'v', configMap: { name } },
      ];
      setUpVolumes(machine, objects, webPod({ volumes })).next();
    };
    sync('app');
    machine.files.write(`${ROOT}empty-dir/e/own`, 'kept');
    sync('next');
    sync('gone');
    expect(machine.files.list(`${ROOT}configmap/v`)).toEqual(['a']);
    expect(machine.files.read(`${ROOT}configmap/v/a`)).toBe('3');
    expect(machine.files.read(`${ROOT}empty-dir/e/own`)).toBe('kept');
  });

  it.each([
    [{ name: 'v', emptyDir: {} }, '', [{ at: '/m', from: `${ROOT}empty-dir/v` }]],
    [{ name: 'v', secret: {} }, 'key', [{ at: '/m', from: `${ROOT}secret/v/key` }]],
    [{ name: 'v', hostPath: { path: '/srv' } }, 'sub', [{ at: '/m', from: '/srv/sub' }]],
    [{ name: 'other', emptyDir: {} }, '', 'cannot find volume "v" to mount into container "c"'],
  ])('mounts the volume %j with subPath "%s" as %j', (volume, subPath, expected) => {
    const volumeMounts = [{ name: 'v', mountPath: '/m', subPath }];
    expect(
      mountsOf(newMachine(), objects, webPod({ volumes: [volume] }), { name: 'c', volumeMounts }),
    ).toEqual(expected);
  });
});

it.each([
  ['metadata.namespace', 'shop'],
  ['metadata.uid', 'uid'],
  ['metadata.labels', 'app="web"\ntier="front"'],
  ["metadata.labels['app']", 'web'],
  ["metadata.labels['absent']", ''],
  ['metadata.annotations', 'note="a\\n\\"b\\""'],
  ["metadata.annotations['note']", 'a\n"b"'],
  ['spec.nodeName', 'worker-1'],
  ['spec.serviceAccountName', 'robot'],
  ['status.hostIP', '10.0.0.31'],
  ['status.podIP', '10.244.1.2'],
  ['status.podIPs', '10.244.1.2,fd00::2'],
  ['status.phase', undefined],
])('the downward API resolves the field %s to %j', (path, expected) => {
  const pod: Pod = webPod({ nodeName: 'worker-1', serviceAccountName: 'robot' });
  pod.metadata.labels = { tier: 'front', app: 'web' };
  pod.metadata.annotations = { note: 'a\n"b"' };
  const podIPs = [{ ip: '10.244.1.2' }, { ip: 'fd00::2' }];
  pod.status = { hostIP: '10.0.0.31', podIP: '10.244.1.2', podIPs };
  expect(readPodField(pod, path)).toBe(expected);
});
