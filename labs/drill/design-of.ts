import { DEFAULT_DESIGN, type Design } from '../designer/design.ts';
import { isStacked, type MachineRole, type TopologySpec } from '../topology/spec.ts';

/** The design of a cluster that `readCluster` returned. Spare hosts are left out. */
export function designOf(topology: TopologySpec): Design {
  const machines = topology.machines.filter(({ isSpare }) => !isSpare);
  const count = (role: MachineRole): number => machines.filter((one) => one.role === role).length;
  const size = machines.find(({ role }) => role === 'worker')?.size;
  const zones = new Map<string, string[]>();
  for (const { name, zone } of machines) {
    if (zone !== undefined) zones.set(zone, [...(zones.get(zone) ?? []), name]);
  }
  return {
    etcd: isStacked(topology) ? 'stacked' : 'external',
    controlPlanes: count('control-plane'),
    etcdMembers: count(isStacked(topology) ? 'control-plane' : 'etcd'),
    workers: count('worker'),
    loadBalancers: count('balancer'),
    workerCpus: size?.cpus ?? DEFAULT_DESIGN.workerCpus,
    workerMemory: size?.memoryGiB ?? DEFAULT_DESIGN.workerMemory,
    zones: Object.fromEntries(zones),
  };
}
