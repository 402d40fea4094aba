import { expect, test } from 'vitest';
import type { ComponentState, Scene } from '../../../../labs/host/protocol/protocol.ts';
import { stackedTopology } from '../../../../labs/topology/spec.ts';
import { currentFault } from '../../../../src/lab/narration/current-fault.ts';
import { followEvents } from '../../../../labs/observers/history/events/index.ts';
import { fakeScene } from '../../diagram/fake-scene.ts';

const healthy = fakeScene(stackedTopology(3, 2), 'healthy', 0);

function sceneWith(scheduler: ComponentState['status'], available: number): Scene {
  const cluster = healthy.cluster!;
  const components = cluster.components.map((one) =>
    one.name === 'kube-scheduler' && one.host === 'cp-1' ? { ...one, status: scheduler } : one,
  );
  const etcd = { ...cluster.etcd, available, hasQuorum: available > 1 };
  return { ...healthy, cluster: { ...cluster, components, etcd } };
}

test('a lab that opens broken names its most important fault', () => {
  expect(currentFault(healthy)).toBeUndefined();
  expect(currentFault(sceneWith('stopped', 3))?.text).toBe('kube-scheduler on cp-1 is stopped.');
  expect(currentFault(sceneWith('stopped', 1))?.text).toMatch(/^etcd has no quorum: 1 of 3/);
});

test('a scheduler restart is reported only while etcd has quorum', () => {
  const restart = (available: number) =>
    followEvents()(sceneWith('running', available), sceneWith('crashing', available));
  expect(restart(3)).toHaveLength(1);
  expect(restart(1)).toEqual([]);
});
