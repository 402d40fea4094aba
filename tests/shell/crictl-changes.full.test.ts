// The crictl commands that change a node, and what its kubelet does about them.
import { beforeAll, expect, it } from 'vitest';
import { generations, type Generation } from '../../labs/cluster/kernel/index.ts';
import type { Machine } from '../../labs/cluster/machine/index.ts';
import { crictlCompletions } from '../../labs/shell/crictl/index.ts';
import { openPlayground } from '../cluster/kubelet/playground.ts';

let lab: ReturnType<typeof openPlayground>;

const type = (line: string): string => lab.type(line).replace(/\n?… .*$/, '');
const onNode = (line: string): string => type(`ssh worker-1 '${line}'`);
const containerOf = (name: string): string => onNode(`crictl ps -q --name ${name}`);
const statusOf = (name: string): string => type(`sleep 5; kubectl get pod ${name} --no-headers`);

beforeAll(() => {
  lab = openPlayground();
  lab.run('site', { name: 'site' }, { initContainers: [{ name: 'i', image: 'busybox' }] });
  lab.run('once', { name: 'once', image: 'busybox' }, { restartPolicy: 'Never' });
  type('sleep 20');
});

it('names the runtime, and says that it leaves fields out', () => {
  const inspected = onNode(`crictl inspect ${containerOf('site')} | jq -r .info.runtimeType`);
  const info = onNode('crictl info | jq -r .config.containerd.runtimes.runc.runtimeType');
  for (const output of [inspected, info]) {
    expect(output).toMatch(/^io\.containerd\.runc\.v2$/m);
    expect(output).toContain('not part of this lab');
  }
});

it('pulls an image, and removes it by name or ID', () => {
  const pulled = onNode('crictl pull redis:7');
  expect(pulled).toBe(`Image is up to date for ${onNode('crictl images -q redis')}`);
  expect(onNode('crictl rmi redis:7')).toBe('Deleted: docker.io/library/redis:7');
  expect(onNode('crictl rmi redis:7')).toBe('FATA[0000] no such image redis:7');
  onNode('crictl pull redis:7');
  expect(onNode('crictl rmi $(crictl images -q redis)')).toBe('Deleted: docker.io/library/redis:7');
  expect(onNode('crictl pull')).toBe('FATA[0000] image name cannot be empty');
  expect(onNode('crictl pull nginx:9')).toMatch(/\nFATA\[0000\] pulling image: .*NotFound/);
  expect(onNode('crictl pull --creds a:b nginx')).toContain('--creds is not part of this lab');
});

it('prunes only unused images, and keeps the sandbox’s', () => {
  expect(onNode('crictl rmi --prune')).toContain('Deleted: registry.k8s.io/kube-scheduler');
  expect(onNode('crictl images')).toMatch(/nginx[^]*kube-proxy[^]*pause/);
});

it('removes a running container only by force, and the kubelet replaces it at once', () => {
  const id = containerOf('site').slice(0, 13);
  expect(onNode(`crictl rm ${id}`)).toBe(
    `FATA[0000] container "${id}" is running, please stop it first`,
  );
  expect(onNode(`crictl rm -f ${id}`)).toBe(`${id}\n${id}`);
  expect(statusOf('site')).toMatch(/1\/1 +Running/);
  expect(onNode('crictl ps -aq')).not.toContain(id);
  expect(onNode(`crictl rm ${id}`)).toContain(`getting container status "${id}": rpc error`);
  expect(onNode('crictl rm ""; echo "status $?"')).toContain('status 1');
});

it('removing the exited containers changes no pod', () => {
  expect(onNode('crictl rm -a')).toContain('is running, please stop it first');
  expect(onNode('crictl ps -q --state exited')).toBe('');
  type('sleep 100');
  expect(statusOf('once')).toMatch(/0\/1 +Completed/);
  expect(statusOf('site')).toMatch(/1\/1 +Running/);
  expect(containerOf('once')).toBe('');
});

it('stops and removes a pod, and the kubelet makes another sandbox', () => {
  const id = onNode('crictl pods -q --name site');
  expect(onNode(`crictl rmp ${id}`)).toContain(`pod sandbox "${id}" is running, please stop it`);
  expect(onNode(`crictl stopp ${id}`)).toBe(`Stopped sandbox ${id}`);
  expect(type('sleep 20; kubectl get pod site')).toMatch(/1\/1 +Running +1 /);
  const next = onNode('crictl pods -q --name site');
  expect(onNode(`crictl rmp -f ${next}`)).toBe(`Stopped sandbox ${next}\nRemoved sandbox ${next}`);
  expect(type('sleep 20; kubectl get pod site')).toMatch(/1\/1 +Running/);
  expect(onNode('crictl pods -q --name site')).toMatch(new RegExp(`^(?!${next})\\w{64}$`));
});

it('containers outlive their images, and a wiped node pulls what it needs', () => {
  onNode('crictl rmi -a');
  expect(onNode('crictl rmi -a')).toBe('INFO[0000] No images to remove');
  expect(type('kubectl exec site -c site -- echo alive')).toBe('alive');
  onNode('crictl rmp -fa');
  expect(type('sleep 40; kubectl get pod site')).toMatch(/1\/1 +Running/);
  expect(statusOf('once')).toMatch(/0\/1 +Completed/);
  expect(onNode('crictl images')).toMatch(/nginx[^]*kube-proxy[^]*pause/);
});

it('Tab completes to `stop` in a lab that was saved without `stopp`', () => {
  const complete = crictlCompletions.get('crictl')!;
  const offered = (settings: Generation): unknown =>
    complete(['crictl', 'st'], { kernel: { settings } } as Machine);
  expect(offered(generations[7]!)).toContain('stop');
  expect(offered(generations[7]!)).not.toContain('stopp');
  expect(offered(generations[8]!)).toContain('stopp');
});
