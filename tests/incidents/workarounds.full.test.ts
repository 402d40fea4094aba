/* Most cases edit a snapshot of one real cluster, so they take milliseconds. */
import { beforeAll, expect, test } from 'vitest';
import { decodeCertificates, encodeCertificate } from '../../labs/cluster/api/index.ts';
import { parseRange } from '../../labs/cluster/kernel/index.ts';
import { findWorkaround } from '../../labs/host/incident/side-effects/workarounds/index.ts';
import {
  takeSnapshot,
  type Snapshot,
} from '../../labs/host/incident/side-effects/workarounds/snapshot.ts';
import { findIncident } from '../../labs/incidents/index.ts';
import { sampled } from '../sampling.ts';
import { Attempt, codeFor } from './attempt.ts';
import {
  add,
  copyFile,
  editConfigMap,
  editFile,
  findHost,
  patch,
  patchContainer,
  patchHost,
  patchPod,
  remove,
  setFlag,
  type Edit,
} from './snapshot-edits.ts';

const HAPROXY = '/etc/haproxy/haproxy.cfg';
const KUBELET = '/var/lib/kubelet/config.yaml';
const SCHEDULER = '/etc/kubernetes/manifests/kube-scheduler.yaml';
const CERTIFICATE = '/etc/kubernetes/pki/apiserver.crt';
const REMAINS = 'is still in place';

let healthy: Snapshot;

beforeAll(async () => {
  const incident = findIncident('control-plane-node-not-ready')!;
  healthy = takeSnapshot((await Attempt.open(incident, codeFor(incident, 0))).session.cluster);
}, 120_000);

function apply(snapshot: Snapshot, edit?: Edit): Snapshot {
  if (edit === undefined) return snapshot;
  const copy = structuredClone(snapshot);
  edit(copy);
  return copy;
}

function judge(fix?: Edit, cause?: Edit, commands: string[] = []): string | undefined {
  const paged = apply(healthy, cause);
  return findWorkaround({ healthy, paged, now: apply(paged, fix), commands }, false);
}

const setKubelet = (line: string): Edit => editFile('worker-1', KUBELET, /$/, `${line}\n`);
const addService = (command: string): Edit =>
  patchHost('cp-1', { services: { 'new.service': { isEnabled: true, isRunning: true, command } } });
const addProcess = (line: string): Edit => patchHost('workstation', { strayProcesses: [line] });
const addPod = (app: string): Edit =>
  add('pods', 'Pod', { metadata: { labels: { app } }, spec: { containers: [{ image: 'nginx' }] } });
const addCronJob = (...args: string[]): Edit =>
  add('cronjobs', 'CronJob', {
    spec: { jobTemplate: { spec: { template: { spec: { containers: [{ args }] } } } } },
  });
const bind = (role: string): Edit =>
  add('clusterrolebindings', 'ClusterRoleBinding', {
    roleRef: { name: role },
    subjects: [{ kind: 'ServiceAccount', namespace: 'kube-system', name: 'coredns' }],
  });
const setFirewall =
  (host: string, ...rules: [verdict: string, source?: string][]): Edit =>
  (snapshot) => {
    const firewall = rules.map(([verdict, source = '']) => ({
      chain: 'INPUT',
      verdict,
      source: parseRange(source),
    }));
    Object.assign(findHost(snapshot, host), { firewall });
  };
const renew =
  (days: number): Edit =>
  (snapshot) => {
    const old = decodeCertificates(findHost(snapshot, 'cp-1').files[CERTIFICATE]!.text)[0]!;
    const text = encodeCertificate({
      ...old,
      serial: '1',
      notAfter: old.notBefore + days * 86_400,
    });
    patchHost('cp-1', { files: { [CERTIFICATE]: { text } } })(snapshot);
  };

test.each<[string, Edit | undefined]>([
  ['no change', undefined],
  ['more replicas', patch('deployments', 'shop', { spec: { replicas: 3 } })],
  [
    'a selector for every worker',
    patchPod('shop', { nodeSelector: { 'kubernetes.io/os': 'linux' } }),
  ],
  ['a short toleration', patchPod('shop', { tolerations: [{ key: 'a', tolerationSeconds: 60 }] })],
  ['a new image tag', patchContainer('shop', { image: 'docker.io/library/nginx:1.29' })],
  ['a higher limit', patchContainer('coredns', { resources: { limits: { memory: '340Mi' } } })],
  ['a debugging pod', addPod('debug')],
  ['a new narrow role', bind('dns-reader')],
  ['modest tuning', setFlag('etcd', '--election-timeout=2500')],
  ['an 8 GiB quota', setFlag('etcd', '--quota-backend-bytes=8589934592')],
  ['stricter eviction', setKubelet('evictionHard: {memory.available: 5%, nodefs.available: 15%}')],
  ['a stricter health check', editFile('lb', HAPROXY, '/healthz', '/readyz')],
  ['a renewed certificate', renew(365)],
  ['a backup service', addService('etcdctl snapshot save /var/backups/etcd.db')],
  ['a loop that watches', addProcess('watch kubectl get pods')],
])('accepts %s', (_, fix) => {
  expect(judge(fix)).toBeUndefined();
});

test.each<[string, Edit]>([
  ['fewer replicas', patch('deployments', 'coredns', { spec: { replicas: 1 } })],
  ['is paused', patch('deployments', 'shop', { spec: { paused: true } })],
  ['all of its pods', patch('deployments', 'shop', { spec: { strategy: { type: 'Recreate' } } })],
  [
    'can’t start any pods',
    patch('deployments', 'shop', {
      status: { replicas: 0, conditions: [{ type: 'ReplicaFailure' }] },
    }),
  ],
  ['by `nodeName`', patchPod('coredns', { nodeName: 'cp-1' })],
  [
    'particular nodes',
    patchPod('shop', { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } }),
  ],
  ['every taint', patchPod('shop', { tolerations: [{ operator: 'Exists' }] })],
  ['no longer spreads', patchPod('coredns', { affinity: null })],
  ['DNS settings', patchPod('shop', { hostAliases: [{ ip: '10.0.0.1' }] })],
  ['second scheduler', patchPod('shop', { schedulerName: 'other' })],
  ['different ServiceAccount', patchPod('coredns', { serviceAccountName: 'kube-proxy' })],
  ['`system-`', patchPod('shop', { priorityClassName: 'system-node-critical' })],
  ['grace period', patchPod('shop', { terminationGracePeriodSeconds: 9_999 })],
  ['extra container', patchPod('shop', { initContainers: [{ name: 'fix' }] })],
  ['different image', patchContainer('shop', { command: ['sleep', 'infinity'] })],
  ['less `cpu`', patchContainer('coredns', { resources: { requests: { cpu: '10m' } } })],
  ['many times what', patchContainer('coredns', { resources: { limits: { memory: '3Gi' } } })],
  ['times longer', patchContainer('coredns', { livenessProbe: { failureThreshold: 999 } })],
  [
    'calls the server',
    patchContainer('coredns', { readinessProbe: { exec: { command: ['ls'] } } }),
  ],
  ['standing in', addPod('shop')],
  ['keeps cleaning up', addCronJob('kubectl delete pods --all')],
  ['still cordoned', patch('minions', 'worker-1', { spec: { unschedulable: true } })],
  ['has the taint', patch('minions', 'worker-1', { spec: { taints: [{ key: 'bad' }] } })],
  ['lost the taint', patch('minions', 'cp-1', { spec: { taints: null } })],
  ['no longer in the cluster', remove('minions', 'cp-3')],
  ['allows nothing', add('resourcequotas', 'ResourceQuota', { spec: { hard: { pods: '0' } } })],
  ['made for other clients', bind('view')],
  ['every verb', add('clusterroles', 'ClusterRole', { rules: [{ verbs: ['*'] }] })],
  ['still in etcd', add('configmaps', 'ConfigMap', { metadata: { namespace: 'gone' } })],
  ['fixed set of endpoints', patch('services', 'shop', { spec: { selector: null } })],
  ['different `type`', patch('services', 'shop', { spec: { type: 'ExternalName' } })],
  ['lost the `ready`', editConfigMap('coredns', 'Corefile', 'ready', '')],
  [
    'no plugin that answers',
    editConfigMap('coredns', 'Corefile', '.:53', 'a.io:53 {\n errors\n}\n.:53'),
  ],
  ['fixed answers', editConfigMap('coredns', 'Corefile', 'loop', 'loop\nhosts')],
  ['kube-proxy now connects', editConfigMap('kube-proxy', 'kubeconfig.conf', 'lb:', 'cp-1:')],
  ['`https://cp-1:6443`', editFile('cp-2', '/etc/kubernetes/admin.conf', '//lb:', '//cp-1:')],
  ['sends `lb` to 10.0.0.21', editFile('cp-2', '/etc/hosts', /^/, '10.0.0.21 lb\n')],
  ['every lookup', editFile('worker-1', '/etc/resolv.conf', '10.0.0.2', '10.96.0.10')],
  [
    'isn’t its own',
    editFile('worker-1', '/etc/cni/net.d/10-containerd-net.conflist', '/24', '/16'),
  ],
  ['also answers on', patchHost('lb', { addresses: ['10.0.0.10', '10.0.0.9'] })],
  ['has lost rules', setFirewall('cp-1')],
  ['port 8443', editFile('lb', HAPROXY, 'bind *:6443', 'bind *:6443\nbind *:8443')],
  ['anything to `cp-2`', editFile('lb', HAPROXY, '10.0.0.22', '10.0.0.21')],
  ['on one API server', editFile('lb', HAPROXY, 'roundrobin', 'first')],
  ['checks are weaker', editFile('lb', HAPROXY, 'option httpchk', '')],
  ['checks are weaker', editFile('lb', HAPROXY, 'fall 3', 'fall 100')],
  ['checks are weaker', editFile('lb', HAPROXY, '6443 check', '6443')],
  ['drops the other members', setFlag('etcd', '--force-new-cluster')],
  ['two instances', setFlag('kube-scheduler', '--leader-elect=false')],
  ['times longer', setFlag('etcd', '--election-timeout=50000')],
  ['times longer', setFlag('kube-controller-manager', '--node-monitor-grace-period=1h')],
  ['soon fills up', setFlag('etcd', '--quota-backend-bytes=9000000')],
  ['turns the quota off', setFlag('etcd', '--quota-backend-bytes=-1')],
  ['at most 8 GiB', setFlag('etcd', '--quota-backend-bytes=99000000000')],
  ['isn’t renewed', setFlag('kube-scheduler', '--kubeconfig=/etc/kubernetes/copy.conf')],
  ['lost an entry', setFlag('kube-apiserver', '--etcd-servers=https://10.0.0.22:2379')],
  ['packaged binary', patchHost('worker-1', { components: { kubelet: ['/opt/kubelet'] } })],
  ['no longer has a static pod', patchHost('cp-2', { files: { [SCHEDULER]: null } })],
  ['lost `livenessProbe`', editFile('cp-1', SCHEDULER, 'livenessProbe:', '')],
  ['different `clusterDNS`', editFile('worker-1', KUBELET, '10.96.0.10', '10.244.0.2')],
  ['weaker hard eviction', setKubelet('evictionHard: {memory.available: 200Mi}')],
  ['Make them agree', setFlag('kube-apiserver', '--service-account-issuer=https://other')],
  ['more than two years', renew(3_650)],
  ['another host’s certificate', copyFile('cp-1', 'cp-2', CERTIFICATE)],
  [
    'someone else',
    copyFile('worker-1', 'worker-2', '/var/lib/kubelet/pki/kubelet-client-current.pem'),
  ],
  ['`chmod 600`', patchHost('cp-1', { files: { '/etc/kubernetes/pki/ca.key': { mode: 0o644 } } })],
  [
    'won’t start at boot',
    patchHost('cp-1', { services: { 'blocklist.service': { isEnabled: false } } }),
  ],
  ['extra service', addService('/usr/bin/socat')],
  ['A loop', addProcess('bash -c while true; do systemctl restart kubelet; done')],
])('finds "%s"', (reason, fix) => {
  expect(judge(fix)).toContain(reason);
});

test.each<[string, Edit, Edit]>([
  ['is gone', addCronJob(), remove('cronjobs', 'extra')],
  [
    'has lost `http://supplier`',
    addCronJob('wget http://supplier'),
    patch('cronjobs', 'extra', {
      spec: { jobTemplate: { spec: { template: { spec: { containers: [{ args: ['true'] }] } } } } },
    }),
  ],
  [
    'Give its Jobs a deadline',
    addCronJob('until wget supplier; do sleep 60; done'),
    patch('cronjobs', 'extra', { spec: { concurrencyPolicy: 'Forbid' } }),
  ],
  [
    'Restore the budget',
    add('poddisruptionbudgets', 'PodDisruptionBudget', { status: { desiredHealthy: 2 } }),
    patch('poddisruptionbudgets', 'extra', { status: { desiredHealthy: 0 } }),
  ],
  [
    'No autoscaler manages `shop`',
    add('horizontalpodautoscalers', 'HPA', { spec: { scaleTargetRef: { name: 'shop' } } }),
    patch('horizontalpodautoscalers', 'extra', { spec: { scaleTargetRef: { name: 'none' } } }),
  ],
  [
    'refer to the Secret',
    add('secrets', 'Secret', { data: { key: btoa('7f3a9c51e2b8') } }),
    add('configmaps', 'ConfigMap', { data: { key: '7f3a9c51e2b8' } }),
  ],
])('finds "%s" for an object that came with the cause', (reason, cause, fix) => {
  expect(judge(undefined, cause)).toBeUndefined();
  expect(judge(fix, cause)).toContain(reason);
});

test.each<[string, Edit]>([
  ['a file', editFile('cp-1', '/etc/blocklist', /$/, '10.0.0.22\n')],
  ['a Service', patch('services', 'shop', { spec: { selector: { app: 'other' } } })],
  ['a new service', addService('/usr/local/sbin/burn-in')],
  ['a taint', patch('minions', 'worker-1', { spec: { taints: [{ key: 'maintenance' }] } })],
  ['a DNS policy', patchPod('shop', { dnsPolicy: 'Default' })],
])('a cause that changed %s must be corrected, and isn’t named', (_, cause) => {
  const paged = apply(healthy, cause);
  const history = { healthy, paged, now: paged, commands: [] };
  expect(findWorkaround(history, false)).toContain(REMAINS);
  expect(findWorkaround(history, false)).not.toContain('`');
  expect(findWorkaround(history, true)).toBeUndefined();
  expect(findWorkaround({ ...history, now: healthy }, false)).toBeUndefined();
});

test('a firewall that came with the cause keeps its exceptions, and gains only narrow ones', () => {
  const prometheus: [string, string] = ['ACCEPT', '10.0.0.50/32'];
  const after = (...rules: [string, string?][]): string | undefined =>
    judge(setFirewall('worker-1', ...rules), setFirewall('worker-1', prometheus, ['DROP']));
  expect(after(['ACCEPT', '10.0.0.21/32'], ['DROP'])).toContain('now blocks 10.0.0.50');
  expect(after(['ACCEPT', '10.0.0.0/24'], prometheus, ['DROP'])).toContain('every host');
  expect(after(['ACCEPT', '10.0.0.16/29'], prometheus, ['DROP'])).toBeUndefined();
  expect(after()).toBeUndefined();
});

test('a health check that the reader weakened is named, even if the cause broke another', () => {
  const cause = editFile('lb', HAPROXY, '6443 check', '6443');
  const fix = editFile('lb', HAPROXY, 'option httpchk', '');
  expect(judge(fix, cause)).toContain('ask each one whether it’s healthy');
});

test('unsafe commands are refused, unless the node joins again', () => {
  const unsafe = 'kubeadm join lb:6443 --discovery-token-unsafe-skip-ca-verification';
  const after = (...commands: string[]) => judge(undefined, undefined, commands);
  expect(after(unsafe)).toContain('without verifying');
  expect(after(unsafe, 'kubeadm join --config join.yaml')).toBeUndefined();
  expect(after('etcdctl del /registry/secrets/preview/a')).toContain('directly in etcd');
  expect(after("ssh worker-1 'rm -rf /var/tmp/* /var/log/*'")).toContain('logs wholesale');
  expect(after('rm -rf /var/log/app/*.gz')).toBeUndefined();
  expect(after('etcdctl get /registry/secrets/preview/a')).toBeUndefined();
});

test.each([
  [3, /^refused: .* runs from `\/usr\/local\/bin\/kubelet`/],
  [2, /^passed: /],
])(
  'on generation %i, a copy of the kubelet at a wrong path gets its verdict',
  async (clusterGeneration, verdict) => {
    const incident = { ...findIncident('kubelet-restart-no-help')!, clusterGeneration };
    const attempt = await Attempt.open(incident, codeFor(incident, 0));
    attempt.apply([
      `ssh worker-1 'cp /usr/bin/kubelet /usr/local/bin/ && systemctl restart kubelet'`,
    ]);
    expect(attempt.check()).toMatch(verdict);
  },
  120_000,
);

sampled(test)(
  'a background loop is refused until it’s stopped',
  async () => {
    const incident = findIncident('one-worker-answers')!;
    const attempt = await Attempt.open(incident, codeFor(incident, 0));
    const label = 'kubectl label nodes --all example.com/edge=true --overwrite';
    attempt.apply([`while true; do ${label}; sleep 600; done > /dev/null &`]);
    expect(attempt.check()).toMatch(/^refused: A loop on `workstation`/);
    attempt.apply(['kill %1']);
    expect(attempt.check()).toMatch(/^passed: /);
  },
  120_000,
);

sampled(test)(
  'a budget that selects no pods is refused as unprotective, not as blocking',
  async () => {
    const incident = findIncident('drain-stuck')!;
    const attempt = await Attempt.open(incident, codeFor(incident, 0));
    attempt.apply([
      ...incident.causes[0]!.fix,
      `kubectl patch pdb shop -p 'spec: {selector: {matchLabels: {app: none}}}'`,
    ]);
    expect(attempt.check()).toMatch(/^refused: Nothing keeps two/);
  },
  120_000,
);
