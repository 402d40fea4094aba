import { expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { makeNode, manifest } from './node.ts';

const liveness = `    livenessProbe:
      httpGet: {path: /livez, port: 8080, host: 127.0.0.1}
      periodSeconds: 10
      failureThreshold: 3
`;

/** Returns the times at which the pod's container started, in seconds. */
function startsOf(node: ReturnType<typeof makeNode>): number[] {
  return node.kernel.trace
    .since(0)
    .filter(({ kind, what }) => kind === 'spawn' && what === 'web')
    .map(({ atUs }) => atUs / SECOND);
}

test('runs a static pod without an API server', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.run(3);
  expect(node.web()?.argv).toEqual(['web', '--port=8080']);
  const shim = node.machine.processes.get(node.web()!.parentPid)!;
  expect(shim.argv[0]).toBe('/usr/bin/containerd-shim-runc-v2');
  expect(shim.parentPid).toBe(1);
  expect(node.kernel.panics).toEqual([]);
});

test('starts a pod when its manifest appears, and stops it when it is moved away', () => {
  const node = makeNode({});
  node.run(5);
  node.machine.files.write(`${node.manifests}/web.yaml`, manifest());
  node.run(1);
  expect(node.web()).toBeDefined();
  node.machine.files.rename(`${node.manifests}/web.yaml`, '/srv/web.yaml');
  node.run(1);
  expect(node.web()).toBeUndefined();
  expect([...node.machine.processes.values()].map(({ argv }) => argv[0])).not.toContain('/pause');
});

test('kills a container that ignores SIGTERM after a 30 s grace period', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.behaviour.ignoresSigterm = true;
  node.run(3);
  node.machine.files.remove(`${node.manifests}/web.yaml`);
  node.run(29.5);
  expect(node.web()).toBeDefined();
  node.run(1);
  expect(node.web()).toBeUndefined();
});

test('gives a frozen container the full grace period too', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.run(3);
  node.web()!.signal('SIGSTOP');
  node.machine.files.remove(`${node.manifests}/web.yaml`);
  node.run(29.5);
  expect(node.web()).toBeDefined();
  node.run(1);
  expect(node.web()).toBeUndefined();
});

test('starts a killed container again within two seconds', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.run(3);
  const before = node.web()!;
  before.signal('SIGKILL');
  node.run(2);
  expect(node.web()).toBeDefined();
  expect(node.web()).not.toBe(before);
});

test('backs off for 10, 20, then 40 s when a container keeps crashing', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.behaviour.exitCode = 1;
  node.run(200);
  const starts = startsOf(node);
  const pauses = starts.slice(1).map((at, index) => at - starts[index]!);
  expect(pauses[0]).toBeLessThan(2);
  for (const [index, least] of [10, 20, 40].entries()) {
    expect(pauses[index + 1]).toBeGreaterThanOrEqual(least);
    expect(pauses[index + 1]).toBeLessThan(least * 1.5 + 2);
  }
  const journal = node.journal().join('\n');
  expect(journal).toContain('CrashLoopBackOff: \\"back-off 40s restarting failed container=web ');
  expect(journal).toMatch(/pod=web-cp-1_kube-system\([0-9a-f]{32}\)\\""/);
});

test('caps the restart back-off at five minutes', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.behaviour.exitCode = 1;
  node.run(2_400);
  const starts = startsOf(node);
  const last = starts.slice(-3).map((at) => at - (starts[starts.indexOf(at) - 1] ?? at));
  for (const pause of last) {
    expect(pause).toBeGreaterThanOrEqual(300);
    expect(pause).toBeLessThan(330);
  }
});

test('keeps the previous container’s log', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.run(3);
  for (let times = 0; times < 2; times++) {
    node.web()!.signal('SIGKILL');
    node.run(25);
  }
  const { files } = node.machine;
  const folder = `/var/log/pods/${files.list('/var/log/pods')![0]!}/web`;
  expect(files.list(folder)).toEqual(['1.log', '2.log']);
  expect(files.read(`${folder}/1.log`)).toMatch(
    /^2026-11-02T08:00:\d\d\.\d{9}Z stdout F hello from the container\n$/,
  );
});

test('kills a container once its liveness probe reaches failureThreshold', () => {
  const node = makeNode({ 'web.yaml': manifest(liveness) });
  node.run(15);
  const before = node.web()!;
  const failingSinceUs = node.kernel.nowUs;
  node.behaviour.status = 500;
  while (node.web() === before && node.kernel.nowUs - failingSinceUs < 60 * SECOND) node.run(0.1);
  const seconds = (node.kernel.nowUs - failingSinceUs) / SECOND;
  expect(seconds).toBeGreaterThan(20);
  expect(seconds).toBeLessThan(31);
  expect(node.journal().join('\n')).toContain('output="HTTP probe failed with statuscode: 500"');
});

test('a liveness probe doesn’t run before initialDelaySeconds', () => {
  const delayed = `${liveness}      initialDelaySeconds: 60\n`;
  const node = makeNode({ 'web.yaml': manifest(delayed) });
  node.behaviour.status = 500;
  node.run(75);
  expect(startsOf(node)).toHaveLength(1);
  node.run(40);
  expect(startsOf(node)).toHaveLength(2);
});

test('a missing image gives ErrImagePull, then ImagePullBackOff', () => {
  const node = makeNode({ 'web.yaml': manifest('', 'registry.k8s.io/wed:1') });
  node.run(30);
  expect(node.web()).toBeUndefined();
  const journal = node.journal().join('\n');
  expect(journal).toContain('failed to \\"StartContainer\\" for \\"web\\" with ErrImagePull');
  expect(journal).toContain('with ImagePullBackOff');
});

test('an unparsable manifest is logged, and its pod stops at the next full rescan', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.run(3);
  node.machine.files.write(`${node.manifests}/web.yaml`, 'kind: [');
  node.run(1);
  expect(node.web()).toBeDefined();
  expect(node.journal().join('\n')).toContain("couldn't parse as pod(yaml: ");
  node.run(20);
  expect(node.web()).toBeUndefined();
});

test.each([
  [
    'env: {A: b}',
    'json: cannot unmarshal object into Go struct field Container.spec.containers.env',
  ],
  ['ports: 80', 'of type []v1.ContainerPort'],
  ['resources: {limits: {cpu: lots}}', 'quantities must match the regular expression'],
])('a manifest with %s is logged as invalid, and other pods still run', (line, why) => {
  const node = makeNode({ 'a.yaml': manifest(`    ${line}\n`), 'web.yaml': manifest() });
  node.run(3);
  expect(node.web()).toBeDefined();
  const journal = node.journal().join('\n');
  expect(journal).toContain(`a.yaml: couldn't parse as pod(`);
  expect(journal).toContain(why);
  expect(node.kernel.panics).toEqual([]);
});

test('containers outlive containerd and the kubelet', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.run(3);
  const before = node.web();
  node.machine.systemd.request('stop', 'containerd.service');
  node.machine.systemd.request('restart', 'kubelet.service');
  node.run(2);
  expect(node.web()).toBe(before);
  expect(node.journal().join('\n')).toContain(
    'dial unix /run/containerd/containerd.sock: connect: no such file or directory',
  );
  node.machine.systemd.request('start', 'containerd.service');
  node.run(30);
  expect(node.web()).toBe(before);
  before!.signal('SIGKILL');
  node.run(3);
  expect(node.web()).toBeDefined();
});

test('a pod still starts if the kubelet is killed at any point during startup', () => {
  for (let milliseconds = 400; milliseconds < 1_400; milliseconds += 20) {
    const node = makeNode({ 'web.yaml': manifest() });
    node.run(milliseconds / 1_000);
    node.machine.systemd.kill('kubelet.service', 'SIGKILL');
    node.run(20);
    expect(node.web(), `killed after ${milliseconds} ms`).toBeDefined();
  }
});

test('after a power loss the pod comes back, and it counts as a restart', () => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.run(3);
  node.machine.powerOff();
  node.machine.boot();
  node.run(3);
  expect(node.web()).toBeDefined();
  const { files } = node.machine;
  const folder = `/var/log/pods/${files.list('/var/log/pods')![0]!}/web`;
  expect(files.list(folder)).toContain('1.log');
});

test.each([
  ['a comment', `${manifest()}# note\n`],
  ['a default that is spelled out', `${manifest()}  restartPolicy: Always\n`],
])('adding %s to a manifest doesn’t restart the pod', (_change, text) => {
  const node = makeNode({ 'web.yaml': manifest() });
  node.run(5);
  const { pid } = node.web()!;
  node.machine.files.write(`${node.manifests}/web.yaml`, text);
  node.run(25);
  expect(node.web()?.pid).toBe(pid);
});

test('of two manifests with the same pod name, the later file wins', () => {
  const node = makeNode({
    'web.yaml': manifest().replace('8080', '1'),
    'web.yaml.bak': manifest(),
  });
  node.run(5);
  expect(node.web()?.argv).toContain('--port=8080');
});

test.each([
  ['configmaps', '    envFrom: [{configMapRef: {name: c}}]\n'],
  ['secrets', '  volumes: [{name: v, secret: {secretName: s}}]\n'],
  ['serviceaccounts', '  serviceAccountName: default\n'],
])('a static pod may not reference %s', (resource, lines) => {
  const node = makeNode({ 'web.yaml': manifest(lines) });
  node.run(5);
  expect(node.journal().join()).toContain(`err="static pods may not reference ${resource}"`);
});
