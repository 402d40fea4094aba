import { expect, test } from 'vitest';
import { dialTls } from '../../../labs/cluster/net/tls/tls.ts';
import { HttpLink, requestHttp } from '../../../labs/cluster/net/http/http.ts';
import type { HttpResponse } from '../../../labs/cluster/net/http/http.ts';
import { parseFlags } from '../../../labs/cluster/controllers/flags.ts';
import type { Lease } from '../../../labs/cluster/api/index.ts';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { ControlLab } from './control-lab.ts';

/** Sends a GET to port 10257 on the first host over loopback, as a kubelet probe does. */
function ask(lab: ControlLab, path: string): HttpResponse | undefined {
  let answer: HttpResponse | undefined;
  lab.node.machine.spawn({
    argv: ['probe'],
    streams: [],
    program: function* (process) {
      const options = { serverName: '127.0.0.1', authorities: [], isInsecure: true };
      const dialled = yield* dialTls(process, '127.0.0.1', 10_257, options);
      if ('error' in dialled) return 1;
      const link = new HttpLink(dialled.connection);
      answer = yield* requestHttp(link, { method: 'GET', path, headers: {} });
      return 0;
    },
  });
  lab.run(1);
  return answer;
}

test('serves health checks to anonymous clients, but not /metrics', () => {
  const lab = new ControlLab('health').start();
  lab.startManager();
  lab.run(5);
  for (const path of ['/healthz', '/livez', '/readyz', '/healthz/leaderElection']) {
    expect(ask(lab, path)).toMatchObject({ status: 200, body: 'ok' });
  }
  expect(ask(lab, '/healthz?verbose')?.body).toBe(
    `[+]leaderElection ok
[+]endpoints-controller ok
[+]endpointslice-controller ok
[+]pod-garbage-collector-controller ok
[+]namespace-controller ok
[+]serviceaccount-controller ok
[+]garbage-collector-controller ok
[+]daemonset-controller ok
[+]job-controller ok
[+]deployment-controller ok
[+]replicaset-controller ok
[+]horizontal-pod-autoscaler-controller ok
[+]disruption-controller ok
[+]cronjob-controller ok
[+]node-lifecycle-controller ok
[+]taint-eviction-controller ok
[+]clusterrole-aggregation-controller ok
[+]ttl-after-finished-controller ok
[+]root-ca-certificate-publisher-controller ok
[+]certificatesigningrequest-approving-controller ok
[+]certificatesigningrequest-cleaner-controller ok
[+]statefulset-controller ok
[+]persistentvolume-binder-controller ok
[+]persistentvolumeclaim-protection-controller ok
[+]persistentvolume-protection-controller ok
[+]replicationcontroller-controller ok
[+]resourcequota-controller ok
healthz check passed
`,
  );
  const why = 'forbidden: User \\"system:anonymous\\" cannot get path \\"/metrics\\"';
  expect(ask(lab, '/metrics')).toMatchObject({ status: 403 });
  expect(ask(lab, '/metrics')?.body).toContain(why);
});

test('parses flags, and rejects arguments and missing values', () => {
  const parse = (...words: string[]) => parseFlags(['kube-controller-manager', ...words]);
  const problem = '"kube-controller-manager" does not take any arguments, got ["now"]';
  expect(parse('now')).toEqual({ problem });
  expect(parse('--kubeconfig')).toEqual({ problem: 'flag needs an argument: --kubeconfig' });
  expect(parse('--leader-elect', '--node-monitor-grace-period', '1m30s')).toMatchObject({
    isElected: true,
    nodeMonitorGraceUs: 90 * SECOND,
  });
});

test('the leader election flags set the Lease’s name, namespace and duration', () => {
  const lab = new ControlLab('times').start();
  const body = {
    metadata: { name: 'lock' },
    roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'User', name: 'system:kube-controller-manager' }],
  };
  const bindings = '/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings';
  lab.request('POST', bindings, { body });
  const lock = ['--leader-elect-resource-name=lock', '--leader-elect-resource-namespace=default'];
  const manager = lab.startManager(lab.node, '--leader-elect-lease-duration=60s', ...lock);
  lab.run(5);
  expect(lab.isLeader(manager)).toBe(true);
  const path = '/apis/coordination.k8s.io/v1/namespaces/default/leases/lock';
  const lease = JSON.parse(lab.request('GET', path).body) as Lease;
  expect(lease.spec?.leaseDurationSeconds).toBe(60);
});

test.each([
  ['--leader-elect-lease-duration=10s', 'leaseDuration must be greater than renewDeadline'],
  ['--leader-elect-retry-period=9s', 'renewDeadline must be greater than retryPeriod*JitterFactor'],
])('panics on the invalid timing %s', (flag, why) => {
  const lab = new ControlLab('no times').start();
  const { log, process } = lab.startManager(lab.node, flag);
  lab.run(5);
  expect(process.exit?.code).toBe(2);
  expect(log.text).toContain(`panic: ${why}\n`);
});

test('exits with code 1 if its kubeconfig is missing or its port is in use', () => {
  const lab = new ControlLab('faults').start();
  const first = lab.startManager(lab.node, '--leader-elect=false');
  lab.run(3);
  expect(lab.isLeader(first)).toBe(true);
  const second = lab.startManager();
  const lost = lab.startManager(lab.node, '--kubeconfig=/etc/none.conf');
  lab.run(3);
  expect(second.process.exit?.code).toBe(1);
  expect(second.log.text).toContain('listen tcp 127.0.0.1:10257: bind: address already in use');
  expect(lost.process.exit?.code).toBe(1);
  expect(lost.log.text).toContain('err="stat /etc/none.conf: no such file or directory"');
});
