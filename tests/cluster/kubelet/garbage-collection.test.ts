import { expect, it } from 'vitest';
import { makeNode, manifest } from './node.ts';

it('only the last two logs of a crashing container are kept', () => {
  const { behaviour, machine, run } = makeNode({ 'web.yaml': manifest() });
  behaviour.exitCode = 1;
  run(200);
  const [folder] = machine.files.list('/var/log/pods')!;
  const logs = machine.files.list(`/var/log/pods/${folder}/web`)!;
  expect(logs.length).toBeLessThanOrEqual(2);
  expect(logs).not.toContain('0.log');
  expect(machine.files.list('/var/log/containers')).toHaveLength(logs.length);
});

it('an emptyDir survives a container restart, and is deleted with the pod and its logs', () => {
  const volume = '  volumes: [{name: scratch, emptyDir: {}}]\n';
  const { machine, manifests, run, web } = makeNode({ 'web.yaml': manifest(volume) });
  const { files } = machine;
  run(10);
  const [uid] = files.list('/var/lib/kubelet/pods')!;
  const path = `/var/lib/kubelet/pods/${uid}/volumes/kubernetes.io~empty-dir/scratch/file`;
  files.write(path, 'kept');
  const first = web()!;
  first.signal('SIGKILL');
  run(5);
  expect([web() !== undefined && web() !== first, files.read(path)]).toEqual([true, 'kept']);
  files.remove(`${manifests}/web.yaml`);
  run(90);
  for (const folder of ['/var/lib/kubelet/pods', '/var/log/pods', '/var/log/containers']) {
    expect(files.list(folder)).toEqual([]);
  }
});
