import { expect, test } from 'vitest';
import { podKind, type Pod } from '../../../labs/cluster/api/index.ts';
import { ResourceClient } from '../../../labs/cluster/client/rest/resource.ts';
import type { Process, Task } from '../../../labs/cluster/kernel/index.ts';
import type { Machine } from '../../../labs/cluster/machine/index.ts';
import { SmallCluster } from './cluster.ts';

/*
 * Containers keep running while the kubelet is down. When it restarts, it stops only those whose
 * pods no longer exist.
 */

const pod: Pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'late' },
  spec: {
    nodeName: 'worker-1',
    containers: [{ name: 'c', image: 'registry.k8s.io/etcd:3.5.30-0', command: ['etcd'] }],
  },
};

function containersOn({ processes }: Machine): string[] {
  const names = [...processes.values()].map(({ argv }) => argv[0]!);
  return names.filter((name) => ['etcd', 'kube-apiserver'].includes(name));
}

/** Returns a cluster where a pod was force-deleted while its kubelet was stopped. */
function withForgottenPod(): SmallCluster {
  const cluster = new SmallCluster();
  cluster.run(30);
  const pods = (act: (client: ResourceClient<Pod>) => Task<unknown>): void =>
    cluster.asAdmin(function* (client) {
      yield* act(new ResourceClient(client, podKind, 'default'));
    });
  pods((client) => client.create(pod));
  cluster.until(() => containersOn(cluster.worker).length === 1, 10);
  cluster.worker.systemd.request('stop', 'kubelet.service');
  cluster.run(5);
  pods((client) => client.delete('late', { gracePeriodSeconds: 0 }));
  expect(containersOn(cluster.worker)).toEqual(['etcd']);
  return cluster;
}

test('a restarted kubelet stops a pod that was deleted while it was down', () => {
  const cluster = withForgottenPod();
  cluster.worker.systemd.request('start', 'kubelet.service');
  cluster.until(() => containersOn(cluster.worker).length === 0, 5);
  expect(cluster.journal(cluster.worker)).toContain('Clean up containers for orphaned pod');
});

test('the orphaned pod keeps running while the API server is unreachable', () => {
  const cluster = withForgottenPod();
  cluster.cp.powerOff();
  cluster.worker.systemd.request('start', 'kubelet.service');
  cluster.run(120);
  expect(containersOn(cluster.worker)).toEqual(['etcd']);
});

test('a restarted kubelet removes only the static pod whose manifest is gone', () => {
  const cluster = new SmallCluster();
  cluster.run(30);
  const names = (): (string | undefined)[] =>
    cluster.list<Pod>('pods', 'kube-system')!.map(({ metadata }) => metadata.name);
  const before = cluster.process('kube-apiserver');
  cluster.cp.systemd.request('stop', 'kubelet.service');
  cluster.run(5);
  cluster.cp.files.rename('/etc/kubernetes/manifests/kube-controller-manager.yaml', '/srv/gone');
  cluster.cp.systemd.request('start', 'kubelet.service');
  cluster.run(15);
  expect(cluster.process('kube-controller-manager')).toBeUndefined();
  expect(cluster.process('kube-apiserver')).toBe(before);
  expect(names()).toEqual(['etcd-cp-1', 'kube-apiserver-cp-1']);
});

test('a kubelet stops and replaces no static pod until it has reached the API', () => {
  const cluster = new SmallCluster();
  const { files, systemd } = cluster.cp;
  const [manager, apiServer] = ['kube-controller-manager', 'kube-apiserver'];
  const pathOf = (name: string): string => `/etc/kubernetes/manifests/${name}.yaml`;
  const original = files.read(pathOf(manager))!;
  const after = (act: () => void): Process | undefined => {
    act();
    cluster.run(25);
    return cluster.process(manager);
  };
  const edit = (level: number) => (): void =>
    void files.write(pathOf(manager), original.replace('"--leader', `"--v=${level}","--leader`));
  const remove = (): void => void files.remove(pathOf(manager));
  const kill = (): void => void cluster.process(manager)!.signal('SIGKILL');
  const restartKubelet = (): void => void systemd.request('restart', 'kubelet.service');
  files.rename(pathOf(apiServer), '/srv/apiserver.yaml');

  const first = after(() => undefined);
  expect(first).toBeDefined();
  expect(after(remove), 'it keeps running without its manifest').toBe(first);
  expect(after(edit(1)), 'an edit doesn’t replace it').toBe(first);
  expect(after(kill), 'once killed, it stays stopped').toBeUndefined();
  const resumed = after(() => files.write(pathOf(manager), original));
  expect(resumed, 'the original manifest brings it back').toBeDefined();

  after(edit(2));
  after(kill);
  const edited = after(restartKubelet);
  expect(edited?.argv, 'a new kubelet starts the edited manifest').toContain('--v=2');
  after(remove);
  expect(after(restartKubelet), 'a new kubelet leaves an orphan').toBe(edited);
  expect(after(edit(2))).toBe(edited);

  after(edit(3));
  files.rename('/srv/apiserver.yaml', pathOf(apiServer));
  cluster.until(() => cluster.process(manager)?.argv.includes('--v=3') === true, 90);
  expect(edited!.state).toBe('exited');
});
