/* A prebuilt cluster must look as if kubeadm had built it. The tests share one cluster. */
import { beforeAll, expect, test } from 'vitest';
import { LabDriver } from '../../transcripts/lab-driver.ts';

const lab = new LabDriver();

function run(line: string): string[] {
  return lab.run(`$ ${line}`).filter((printed) => !printed.startsWith('…'));
}

beforeAll(() => {
  lab.run('! open playground/stacked-1-2');
  lab.run('! on cp-1');
});

test('only certificates are readable by other users', () => {
  const paths = 'admin.conf manifests/etcd.yaml pki/ca.crt pki/ca.key pki/front-proxy-ca.key';
  expect(run(`cd /etc/kubernetes; ls -l ${paths} | cut -c1-10; cd`)).toEqual([
    '-rw-------',
    '-rw-------',
    '-rw-r--r--',
    '-rw-------',
    '-rw-------',
  ]);
});

test("the kubelet has kubeadm's drop-in and a certificate file of its own", () => {
  expect(run('systemctl cat kubelet').join('\n')).toMatch(/10-kubeadm\.conf.*--bootstrap-kube/s);
  expect(run('grep client-certificate /etc/kubernetes/kubelet.conf')).toEqual([
    '    client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem',
  ]);
});

test('kube-proxy uses its ServiceAccount, which outlives the certificates', () => {
  const get = 'kubectl get -n kube-system';
  expect(run(`${get} configmap kube-proxy -o yaml`).join('\n')).toContain('tokenFile: /var/run/');
  expect(run(`${get} ds kube-proxy -o jsonpath='{..serviceAccountName}'; echo`)).toEqual([
    'kube-proxy',
  ]);
});

test("joining nodes may read kube-proxy's ConfigMap", () => {
  const joining = '--as node --as-group system:bootstrappers:kubeadm:default-node-token';
  const canI = `kubectl -n kube-system ${joining} auth can-i`;
  expect(run(`${canI} get cm/kube-proxy; ${canI} list cm`)).toEqual(['yes', 'no']);
});

test('the API server publishes an earlier CA too, until its ConfigMap is deleted', () => {
  const map = 'configmap extension-apiserver-authentication -n kube-system';
  const read = (key: string): string[] =>
    run(`echo "$(kubectl get ${map} -o jsonpath={.data.${key}})"`);
  const [ca, other] = [
    run('cat /etc/kubernetes/pki/ca.crt'),
    run('cat /etc/kubernetes/pki/etcd/ca.crt'),
  ];
  expect(read('client-ca-file')).toEqual(ca);
  expect(read('requestheader-allowed-names')).toEqual(['["front-proxy-client"]']);
  const file = '--from-file=client-ca-file=/etc/kubernetes/pki/etcd/ca.crt';
  run(`kubectl create ${map} ${file} --dry-run=client -o yaml | kubectl replace -f -; sleep 61`);
  expect(read('client-ca-file')).toEqual([...other, ...ca]);
  run(`kubectl delete ${map}; sleep 2`);
  expect(read('client-ca-file')).toEqual(ca);
  const tracking = 'cm kube-apiserver-legacy-service-account-token-tracking -n kube-system';
  expect(run(`kubectl get ${tracking} -o yaml | grep since`)).toEqual(
    run('date +\'  since: "%F"\''),
  );
});

test.each([
  ['$(pgrep -x kubelet)', /^● kubelet\.service - /],
  ['$(pgrep -x etcd)', /scope unit.*not modelled/],
  ['$$', /scope unit.*not modelled/],
  ['99999', /^Failed to get unit for PID 99999: /],
])('systemctl status %s looks up the unit of that process', (pid, expected) => {
  expect(run(`systemctl status ${pid}`)[0]).toMatch(expected);
});

test('every image has a size', () => {
  const images = run('crictl images').join('\n');
  expect(images).toMatch(/kube-proxy .* 31\.2MB$/m);
  expect(images).toMatch(/nginx .* 72\.2MB$/m);
  expect(images).not.toMatch(/ 0B$/m);
});

test('a process that waits for the disk is in state D, and raises the load', () => {
  const dd = 'dd if=/dev/zero of=big bs=1M count=2048 conv=fsync status=none';
  const [state, uptime] = run(`ssh worker-1 '${dd} & sleep 10; ps -o s= -p $!; uptime; wait'`);
  expect(state).toBe('D');
  expect(uptime).toMatch(/load average: 0\.15, 0\.03, 0\.01$/);
});

test('kube-proxy is healthy until its node is about to be removed', () => {
  const get = (url: string): string => run(`curl -s -w ' %{http_code}\\n' ${url}`).join('');
  expect(get('worker-2:10256/healthz')).toMatch(/^{"lastUpdated":.*"nodeEligible":true.* 200$/);
  run('kubectl taint node worker-2 ToBeDeletedByClusterAutoscaler:NoSchedule; sleep 1');
  expect(get('worker-2:10256/healthz')).toMatch(/"nodeEligible":false.* 503$/);
  expect(get('worker-2:10256/livez')).toMatch(/Z","healthy":true,"status".* 200$/);
  expect(get('localhost:10249/proxyMode')).toBe('iptables 200');
  expect(get('localhost:10249/metrics')).toBe('/metrics is not modelled in this lab 501');
});

test('the kubelet keeps its serving certificate on disk, and replaces only a missing pair', () => {
  const onWorker = (line: string): string =>
    run(`ssh worker-1 'cd /var/lib/kubelet/pki; ${line}'`).join('\n');
  const restart = 'systemctl restart kubelet; sleep 2';
  const request = 'curl -sS --cacert kubelet.crt https://worker-1:10250/healthz; echo';
  const first = onWorker('cat kubelet.crt');
  expect(first.match(/BEGIN CERTIFICATE/g)).toHaveLength(2);
  expect(onWorker('ls -l kubelet.key')).toMatch(/^-rw------- /);
  expect(onWorker(request)).toBe('Unauthorized');
  expect(onWorker(`${restart}; cat kubelet.crt`)).toBe(first);
  const log = `${restart}; journalctl -u kubelet -n 5`;
  expect(onWorker(`: > kubelet.key; ${log}`)).toContain('failed to find any PEM data in key input');
  expect(onWorker(`rm kubelet.key; ${log}`)).toContain('must be supplied as a pair');
  expect(onWorker(`rm kubelet.crt; ${restart}; ${request}`)).toBe('Unauthorized');
  expect(onWorker('cat kubelet.crt')).not.toBe(first);
});

test('install scripts find their paths, or learn that the lab lacks them', () => {
  const paths = '/etc/sysctl.d/k8s.conf /etc/modules-load.d/k8s.conf /usr/local/sbin/runc';
  expect(run(`echo x | tee ${paths}; sed -i '/ swap / s/^/#/' /etc/fstab`)).toEqual(['x']);
  const path = '/proc/sys/net/ipv4/tcp_syncookies';
  const errors = run(`echo 1 > ${path}; cat ${path}; tee ${path} < /dev/null`);
  expect(errors).toEqual(Array(3).fill(expect.stringContaining('not modelled in this lab')));
});

test('the API server may use the kubelet API and nothing else', () => {
  const canI = 'kubectl --as kube-apiserver-kubelet-client auth can-i -A get';
  expect(run(`${canI} nodes --subresource proxy; ${canI} secrets`)).toEqual(['yes', 'no']);
  expect(run('kubectl exec web-2 -- echo hello')).toEqual(['hello']);
});

test.each([
  '/statusz',
  '/flagz',
  '/openapi/v2',
  '/debug/pprof/',
  '/debug/pprof/heap',
  '/.well-known/openid-configuration',
  '/openid/v1/jwks',
])("the API server says that %s isn't modelled", (path) => {
  expect(run(`kubectl get --raw ${path}`)).toEqual([expect.stringContaining('is not modelled')]);
});

test('the API server starts flow control to list its queues', () => {
  const lines = run('kubectl get --raw /debug/api_priority_and_fairness/dump_queues');
  expect(lines[0]).toMatch(/^PriorityLevelName, +Index,/);
  expect(lines.filter((line) => line.startsWith('workload-low,'))).toHaveLength(128);
});

test("a common tool that the lab lacks doesn't look like a broken host", () => {
  const tools = `fio helm hostnamectl ipvsadm lsblk nerdctl telnet timedatectl traceroute
    yq`.split(/\s+/);
  for (const tool of tools) expect(run(tool)[1]).toContain(`${tool} is not part of this lab.`);
});

test('a ping to 0.0.0.0 reaches the host itself', () => {
  expect(run('ping -c1 -W1 0.0.0.0').slice(0, 2)).toEqual([
    'PING 0.0.0.0 (127.0.0.1) 56(84) bytes of data.',
    expect.stringMatching(/^64 bytes from 127\.0\.0\.1: icmp_seq=1 ttl=64 /),
  ]);
});

test.each([
  ['-s', 'counters'],
  ['-d', 'details'],
])('`ip %s link` says that it leaves out the %s', (option, missing) => {
  expect(run(`ip ${option} link show eth0`)).toEqual([
    `ip: ${missing} are not modelled in this lab`,
    ...run('ip link show eth0'),
  ]);
});

test.each(['/opt/cni/bin', '/var/lib/containerd'])('%s explains why it has no files', (path) => {
  expect(run(`cat ${path}/README`)).toEqual([expect.stringContaining('not modelled in this lab')]);
});

test("the usual edits to kube-proxy's configuration apply, or log that they have no effect", () => {
  const system = 'kubectl -n kube-system';
  const logs = `${system} logs -l k8s-app=kube-proxy --tail=-1 | grep -E 'not model|strict decod'`;
  expect(run(logs)).toEqual([]);
  const edits =
    's/mode: ""/mode: ipvs/; s/strictARP: false/strictARP: true/; ' +
    's/metricsBindAddress: ""/metricsBindAddress: 0.0.0.0/';
  run(`${system} get cm kube-proxy -o yaml | sed '${edits}' | kubectl replace -f -`);
  run(`${system} rollout restart ds kube-proxy; ${system} rollout status ds kube-proxy`);
  expect(run(logs).join('\n')).toMatch(/not model ipvs: ignored.*not model ipvs mode/s);
  expect(run('curl -sS worker-1:10249/proxyMode; echo')).toEqual(['iptables']);
});

test('kubeadm regenerates the same manifests from the stored configuration', () => {
  const stored = "-o jsonpath='{.data.ClusterConfiguration}'";
  run(`kubectl get -n kube-system configmap kubeadm-config ${stored} > kubeadm.yaml`);
  const before = run('cat /etc/kubernetes/manifests/kube-*');
  run('rm /etc/kubernetes/manifests/kube-*');
  run('kubeadm init phase control-plane all --config kubeadm.yaml');
  expect(run('cat /etc/kubernetes/manifests/kube-*')).toEqual(before);
  expect(before).toContain('    - --cluster-signing-key-file=/etc/kubernetes/pki/ca.key');
});
