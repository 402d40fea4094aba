import { SECOND, type HostTask } from '../cluster/kernel/index.ts';
import type { Cluster } from '../topology/cluster.ts';
import { snapshotMachine } from '../observers/scene.ts';
import type { MachineSnapshot } from '../observers/scene-shape.ts';

/** Runs a new cluster until it's serving, for at most 60 s. Calls `between` every 100 ms. */
export function* waitForBoot(cluster: Cluster, between: () => void): HostTask {
  const { kernel, machines, topology } = cluster;
  const isUp = (): boolean =>
    [...machines.values()].every(({ systemd }) => systemd.isBooted) &&
    (topology.isEmpty ||
      topology.machines.every((spec) => isServing(snapshotMachine(cluster, spec))));
  for (let tenths = 1; tenths <= 600 && !isUp(); tenths++) {
    yield* kernel.runTask((tenths * SECOND) / 10);
    between();
  }
}

/** True once etcd has a leader, the API server is ready, and all backends and pods are up. */
function isServing({ units, pods }: MachineSnapshot): boolean {
  return (
    [...units, ...pods].every(
      ({ etcd, apiserver, balancer }) =>
        (etcd === undefined || etcd.leaderId !== undefined) &&
        (apiserver === undefined || apiserver.isReady) &&
        (balancer === undefined || balancer.servers.every(({ isUp }) => isUp)),
    ) && pods.every(({ state }) => state === 'running')
  );
}
