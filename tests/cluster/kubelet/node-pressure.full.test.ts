/* These tests share one lab and run in order. */
import { expect, test } from 'vitest';
import { openPlayground } from './playground.ts';

const { run, type } = openPlayground();
const CONFIG = '/var/lib/kubelet/config.yaml';
const hog = { image: 'polinux/stress', command: ['stress', '--vm', '1', '--vm-bytes', '8G'] };
const get = (what: string, path: string): string =>
  type(`kubectl get ${what} -o jsonpath='${path}'; echo`);
const taints = (): string => get('node worker-1', '[{.spec.taints[*].key}]');
const restart = (before: string, after = ''): string =>
  type(`ssh worker-1 '${before}; systemctl restart kubelet; sleep 3; ${after}'`);

test('kubelet settings apply to the node and pods, and extended resources are allocatable', () => {
  const patch = '{"status":{"capacity":{"a.test/b":"2"}}}';
  type(`kubectl patch node worker-1 --subresource=status -p '${patch}'`);
  const lines = 'maxPods: 9\\nresolvConf: /etc/up\\nevictionPressureTransitionPeriod: 30s\\n';
  restart(`printf "${lines}" >> ${CONFIG}`);
  expect(get('node worker-1', '{.status.allocatable}')).toMatch(/"a.test\/b":"2".*"pods":"9"/);
  run('dns', {}, { dnsPolicy: 'Default' });
  expect(type('sleep 2; kubectl events --for pod/dns')).toContain('open /etc/up: no such file');
  type("ssh worker-1 'echo nameserver 10.0.0.77 > /etc/up'; sleep 20");
  expect(type('kubectl exec dns -- cat /etc/resolv.conf')).toContain('nameserver 10.0.0.77');
});

test('memory pressure evicts the largest user, taints the node and rejects BestEffort pods', () => {
  run('hog', hog);
  type('sleep 25');
  expect(get('pod hog', '{.status.phase} {.status.reason} {.status.message}')).toMatch(
    /Failed Evicted The node was low on resource: memory. .* Container c was using \d+Ki/,
  );
  expect(get('pod hog', '{.status.conditions[?(@.type=="DisruptionTarget")].reason}.')).toMatch(
    /^TerminationByKubelet\.$/m,
  );
  expect(get('pod dns', '{.status.phase}')).toContain('Running');
  expect(taints()).toContain('[node.kubernetes.io/memory-pressure]');
  run('late', {});
  expect(type('sleep 1; kubectl events')).toMatch(
    /EvictionThresholdMet.*The node had condition: \[MemoryPressure\]/s,
  );
  expect(type('kubectl events')).toContain('NodeHasInsufficientMemory');
});

test('an evicted pod stays failed after a kubelet restart', () => {
  restart('true');
  expect(type('sleep 5; kubectl get pod hog')).toMatch(/^hog +0\/1 +Error +0 /m);
  expect(taints()).toContain('[]');
});

test('disk pressure spares static and critical pods, and ends after the transition period', () => {
  const manifest = 'kubectl run static --image=nginx --dry-run=client -o yaml';
  type(`${manifest} | ssh worker-1 'cat > /etc/kubernetes/manifests/static.yaml'`);
  type('kubectl create deployment shop --image=nginx --replicas=2; sleep 8');
  type('ssh worker-1 fallocate -l 18G /var/log/big; sleep 25');
  expect(taints()).toContain('[node.kubernetes.io/disk-pressure]');
  const running = type(
    'kubectl get pods -A -o name --field-selector spec.nodeName=worker-1,status.phase=Running',
  );
  expect(running.match(/pod\/(kube-proxy|\w+)/g)).toEqual(['pod/static', 'pod/kube-proxy']);
  expect(type('kubectl get pods -l app=shop -o name').match(/pod\//g)).toHaveLength(3);
  type('ssh worker-1 rm /var/log/big; sleep 15');
  expect(taints()).toContain('disk-pressure');
  type('sleep 30');
  expect(taints()).toContain('[]');
});

test('the OOM killer kills a critical pod, which the kubelet can’t evict', () => {
  run('vip', hog, { priorityClassName: 'system-node-critical', restartPolicy: 'Never' });
  expect(type('sleep 45; kubectl get pod vip')).toContain('OOMKilled');
});

test('the kubelet exits without its client CA file', () => {
  expect(restart(`sed -i s/ca.crt/old.crt/ ${CONFIG}`, 'journalctl -u kubelet -n 5')).toContain(
    'failed to construct kubelet dependencies: unable to load client CA file',
  );
});

test('systemctl shows a drop-in, and warns until daemon-reload', () => {
  const folder = '/etc/systemd/system/kubelet.service.d';
  const dropIn = '[Service]\\nExecStart=\\nExecStart=/x\\n';
  type(`ssh worker-1 'mkdir ${folder}; printf "${dropIn}" > ${folder}/a.conf'`);
  expect(type('ssh worker-1 systemctl cat kubelet')).toMatch(/changed on disk.*d\/a.conf/s);
  expect(restart('systemctl daemon-reload', 'systemctl status kubelet')).toMatch(
    /Drop-In: \S+\s+└─10-kubeadm.conf\s+\S+\s+└─a.conf.*203\/EXEC/s,
  );
});
