import { expect, test } from 'vitest';
import { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import type { Subject } from '../../../labs/cluster/api/index.ts';
import { sign } from '../api/certificates.ts';
import { SmallCluster } from './cluster.ts';

/** Sends a GET to the control-plane node's kubelet. Returns the status and body: `200 ok`. */
function ask(cluster: SmallCluster, path: string, subject?: Subject, token?: string): string {
  let outcome = 'nothing';
  cluster.worker.spawn({
    argv: ['test'],
    streams: [],
    program: function* (process) {
      const client = new RestClient(process, {
        server: 'https://cp-1:10250',
        userAgent: 'test',
        authorities: [],
        isInsecure: true,
        ...(subject && { certificate: sign(subject) }),
        ...(token !== undefined && { token }),
      });
      const answer = yield* client.request('GET', path);
      outcome = 'status' in answer ? `${answer.status} ${answer.body}` : answer.message;
      return 0;
    },
  });
  cluster.run(1);
  return outcome;
}

const master: Subject = {
  commonName: 'kube-apiserver-kubelet-client',
  organizations: ['system:masters'],
};
const alice: Subject = { commonName: 'alice', organizations: [] };

test('the kubelet API rejects anonymous and unauthorized clients', () => {
  const cluster = new SmallCluster();
  cluster.run(30);
  expect(ask(cluster, '/healthz', master)).toBe('200 ok');
  expect(ask(cluster, '/pods', master)).toMatch(/^200 .*"name":"etcd-cp-1"/);
  expect(ask(cluster, '/nothing', master)).toMatch(/^404 /);
  expect(ask(cluster, '/healthz')).toBe('401 Unauthorized');
  expect(ask(cluster, '/healthz', undefined, 'made-up')).toBe('401 Unauthorized');
  expect(ask(cluster, '/pods', alice)).toBe(
    '403 Forbidden (user=alice, verb=get, resource=nodes, subresource(s)=[pods proxy])',
  );
  expect(ask(cluster, '/containerLogs/kube-system/etcd-cp-1/etcd', alice)).toBe(
    '403 Forbidden (user=alice, verb=get, resource=nodes, subresource(s)=[proxy])',
  );
});

test('container logs support tailLines, limitBytes, timestamps and time filters', () => {
  const cluster = new SmallCluster();
  cluster.run(30);
  const log = (query: string): string =>
    ask(cluster, `/containerLogs/kube-system/kube-apiserver-cp-1/kube-apiserver?${query}`, master);
  const all = log('').split('\n');
  expect(all.length).toBeGreaterThan(2);
  expect(log('tailLines=1')).toBe(`200 ${all.at(-2)}\n`);
  expect(log('tailLines=0')).toBe('200 ');
  expect(log('limitBytes=5')).toBe(all[0]!.slice(0, 9));
  expect(log('tailLines=1&timestamps=true')).toMatch(/^200 2026-11-02T08:\d\d:\d\d\.\d{9}Z \w/);
  expect(log('sinceSeconds=1')).toBe('200 ');
  expect(log('sinceTime=2026-11-02T07:00:00Z').split('\n')).toHaveLength(all.length);
  expect(log('previous=true')).toBe(
    '400 previous terminated container "kube-apiserver" in pod "kube-apiserver-cp-1" not found',
  );
});
