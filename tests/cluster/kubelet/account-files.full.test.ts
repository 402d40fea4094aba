import { expect, test } from 'vitest';
import {
  decodeBase64,
  encodeCertificate,
  podKind,
  type ConfigMap,
  type Pod,
} from '../../../labs/cluster/api/index.ts';
import { ResourceClient } from '../../../labs/cluster/client/rest/resource.ts';
import { authority } from '../api/certificates.ts';
import { SmallCluster } from './cluster.ts';

const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';

/** Starts a cluster and runs the given nginx pods on its worker. */
function started(...pods: readonly (readonly [name: string, spec: object])[]): SmallCluster {
  const cluster = new SmallCluster();
  cluster.run(30);
  cluster.asAdmin(function* (client) {
    for (const [name, more] of pods) {
      const spec = { nodeName: 'worker-1', containers: [{ name: 'web', image: 'nginx' }], ...more };
      const pod: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec };
      yield* new ResourceClient(client, podKind, 'default').create(pod);
    }
  });
  cluster.run(15);
  return cluster;
}

function podNamed(cluster: SmallCluster, wanted: string): Pod {
  return cluster.list<Pod>('pods', 'default')!.find(({ metadata }) => metadata.name === wanted)!;
}

/** Reads a file of the pod's service account volume from the worker's disk. */
function read(cluster: SmallCluster, { metadata, spec }: Pod, file: string): string | undefined {
  const [mount] = spec.containers[0]!.volumeMounts ?? [];
  const folder = `/var/lib/kubelet/pods/${metadata.uid}/volumes/kubernetes.io~projected`;
  return cluster.worker.files.read(`${folder}/${mount?.name}/${file}`);
}

/** Returns a token's `exp` claim, in seconds since 1970. */
function endOf(token = ''): number {
  const claims = token.split('.')[1]!.replaceAll('-', '+').replaceAll('_', '/');
  return (JSON.parse(decodeBase64(claims)!) as { exp: number }).exp;
}

test('a pod gets its token, CA and namespace files, and the token is renewed', () => {
  const cluster = started(['web', {}]);
  const web = podNamed(cluster, 'web');
  expect(web.status?.phase).toBe('Running');
  const [mount] = web.spec.containers[0]!.volumeMounts!;
  expect(mount).toMatchObject({ mountPath: MOUNT_PATH, readOnly: true });
  expect(mount!.name).toMatch(/^kube-api-access-[a-z0-9]{5}$/);
  expect(web.spec.volumes?.map(({ name }) => name)).toEqual([mount!.name]);
  expect(read(cluster, web, 'namespace')).toBe('default');
  expect(read(cluster, web, 'ca.crt')).toBe(encodeCertificate(authority));
  const first = read(cluster, web, 'token');
  cluster.run(40 * 60);
  expect(read(cluster, web, 'token')).toBe(first);
  cluster.run(12 * 60);
  const second = read(cluster, web, 'token');
  expect(endOf(second) - endOf(first)).toBeGreaterThan(40 * 60);
});

test('a pod can opt out of the token volume, and every other pod gets the CA', () => {
  const cluster = started(['a', {}], ['b', {}], ['none', { automountServiceAccountToken: false }]);
  expect(podNamed(cluster, 'none').spec.volumes).toBeUndefined();
  expect(podNamed(cluster, 'none').status?.phase).toBe('Running');
  // Each pod's ca.crt matches the ConfigMap.
  const [map] = cluster
    .list<ConfigMap>('configmaps', 'default')!
    .filter(({ metadata }) => metadata.name === 'kube-root-ca.crt');
  expect(map?.data?.['ca.crt']).toBe(encodeCertificate(authority));
  for (const name of ['a', 'b']) {
    expect(read(cluster, podNamed(cluster, name), 'ca.crt')).toBe(map?.data?.['ca.crt']);
  }
});
