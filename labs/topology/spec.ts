import type { Action } from './action.ts';
import type { ControlPlaneComponent } from '../shell/kubeadm/config/types.ts';

export { withStorage } from './with-storage.ts';

/** A machine's role determines its files, units and daemons. */
export type MachineRole = 'etcd' | 'workstation' | 'control-plane' | 'worker' | 'balancer';

export interface MachineSpec {
  readonly name: string;
  readonly address: string;
  readonly role: MachineRole;
  /** Its availability zone, if any. See zones.ts. */
  readonly zone?: string;
  /** The default is 2 CPUs and 4 GiB. */
  readonly size?: { readonly cpus: number; readonly memoryGiB: number };
  /** True if Kubernetes isn't installed on it, although the rest of the cluster runs. */
  readonly isSpare?: true;
}

/** Selects the preinstalled software (see profiles/). A page loads only that profile. */
export type ProfileName = 'etcd' | 'kubernetes' | 'kubernetes-vip';

/** A cluster to build. The diagram shows the machines in this order. */
export interface TopologySpec {
  readonly name: string;
  readonly profile: ProfileName;
  readonly machines: readonly MachineSpec[];
  readonly virtual?: VirtualAddress;
  /** True if CoreDNS runs even in generations 1 and 2. Read it with `hasCoreDns`. */
  readonly hasNames?: true;
  /**
   * The Kubernetes release: one such as `v1.35.7`, or the generation's `previous` one. The default
   * is the generation's latest. Read it with `versionOf`.
   */
  readonly version?: string;
  /** See generations.ts. The default is the one for new labs. */
  readonly generation?: number;
  /** True if Kubernetes isn't installed yet. Roles then only say what a host is meant for. */
  readonly isEmpty?: true;
  /**
   * True if the reader is meant to run kubeadm, so repairs keep what it does. In generation 1, only
   * these clusters have kubeadm's ConfigMaps and RBAC.
   */
  readonly hasKubeadm?: true;
  /** True if the default namespace starts empty and its workloads' outages are tracked. */
  readonly isForManifests?: true;
  /** Gives requests a cost, as if each listed object were this many. Needs generation 4. */
  readonly listScale?: number;
  /** Extra flags and mounts for the API server, as in kubeadm's ClusterConfiguration. */
  readonly apiServer?: ControlPlaneComponent;
  /** Extra files for each control plane node, by path. */
  readonly controlPlaneFiles?: Readonly<Record<string, string>>;
  /** Extra files for the workstation, by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** What is done before the lab opens: see `withSetup`. */
  readonly past?: readonly Action[];
}

/** The virtual IP that two load balancers share. It leads to the current VRRP master. */
export interface VirtualAddress {
  readonly name: string;
  readonly address: string;
}

const zoneNames = ['zone-a', 'zone-b', 'zone-c'];

const workstation: MachineSpec = {
  name: 'workstation',
  address: '10.0.0.5',
  role: 'workstation',
};

/**
 * An etcd cluster with one member per machine, plus a workstation.
 *
 * @param members from 1 to 9
 */
export function etcdTopology(members: number): TopologySpec {
  const machines = numbered(members, 'etcd', 'etcd', 11);
  return { name: `etcd-${members}`, profile: 'etcd', machines: [workstation, ...machines] };
}

/**
 * A Kubernetes cluster with stacked etcd: each control plane node runs its own etcd member, and a
 * load balancer fronts the API servers.
 *
 * @param controlPlanes from 1 to 7
 * @param workers from 0 to 9
 */
export function stackedTopology(controlPlanes: number, workers: number): TopologySpec {
  return {
    name: `stacked-${controlPlanes}-${workers}`,
    profile: 'kubernetes',
    machines: [
      workstation,
      { name: 'lb', address: '10.0.0.10', role: 'balancer' },
      ...numbered(controlPlanes, 'cp', 'control-plane', 21),
      ...numbered(workers, 'worker', 'worker', 31),
    ],
  };
}

/**
 * A Kubernetes cluster with external etcd: the members run on their own hosts, and every API server
 * can use any of them.
 *
 * @param members from 1 to 7
 * @param controlPlanes from 1 to 7
 * @param workers from 0 to 9
 */
export function externalTopology(
  members: number,
  controlPlanes: number,
  workers: number,
): TopologySpec {
  const { machines, profile } = stackedTopology(controlPlanes, workers);
  return {
    name: `external-${members}-${controlPlanes}-${workers}`,
    profile,
    machines: [...machines, ...numbered(members, 'etcd', 'etcd', 41)],
  };
}

/**
 * Like `stackedTopology`, but with two load balancers, `lb-1` and `lb-2`. The name `lb` resolves to
 * their virtual IP.
 */
export function virtualTopology(controlPlanes: number, workers: number): TopologySpec {
  const { name, machines } = stackedTopology(controlPlanes, workers);
  const { name: alias, address } = machines.find(({ role }) => role === 'balancer')!;
  return {
    name: `${name}-vip`,
    profile: 'kubernetes-vip',
    machines: machines.flatMap((machine) =>
      machine.role === 'balancer' ? numbered(2, alias, 'balancer', 11) : [machine],
    ),
    virtual: { name: alias, address },
  };
}

/**
 * A stacked cluster with three control plane nodes, spread over two or three zones. With two zones,
 * the first has two of those nodes. The load balancer and workstation are in no zone, because a
 * cloud load balancer is regional and survives a zone outage.
 */
export function zonedTopology(zones: 2 | 3, workers = 2): TopologySpec {
  return { ...withZones(stackedTopology(3, workers), zones), name: `stacked-${zones}-zones` };
}

/** Spreads the nodes and etcd hosts over one to three zones, each role as evenly as it can. */
export function withZones(topology: TopologySpec, zones: number): TopologySpec {
  const machines = topology.machines.map((machine) => {
    if (machine.role === 'workstation' || machine.role === 'balancer') return machine;
    if (machine.isSpare) return machine;
    const alike = machinesOf(topology, machine.role).filter(({ isSpare }) => !isSpare);
    const zone = zoneNames[Math.floor((alike.indexOf(machine) * zones) / alike.length)]!;
    return { ...machine, zone };
  });
  return { ...topology, machines };
}

/** Adds hosts that have only a container runtime, for `kubeadm join`. */
export function withSpareHosts(topology: TopologySpec, count: number): TopologySpec {
  const spares = numbered(count, 'spare', 'worker', 51).map((machine): MachineSpec => ({
    ...machine,
    isSpare: true,
  }));
  return { ...topology, machines: [...topology.machines, ...spares] };
}

/** The same cluster with CoreDNS in every generation. From generation 3, it's there anyway. */
export function withCoreDns(topology: TopologySpec): TopologySpec {
  return { ...topology, hasNames: true };
}

/** The same cluster at another of its generation's Kubernetes releases, or the `previous` one. */
export function withVersion(topology: TopologySpec, version: string): TopologySpec {
  return { ...topology, version };
}

/** The same hosts before Kubernetes is installed, for the reader to build the cluster on. */
export function withEmptyHosts(topology: TopologySpec): TopologySpec {
  const name = `empty-${topology.name.replace(/^stacked-/, '')}`;
  return { ...withCoreDns(topology), name, isEmpty: true };
}

/** The same cluster with CoreDNS, for a lab in which the reader runs kubeadm. */
export function withKubeadm(topology: TopologySpec): TopologySpec {
  return { ...withCoreDns(topology), hasKubeadm: true };
}

/** Adds files to the workstation. Relative paths are placed under /root. */
export function withFiles(
  topology: TopologySpec,
  files: Readonly<Record<string, string>>,
): TopologySpec {
  const placed = Object.entries(files).map(([path, text]) => [
    path.startsWith('/') ? path : `/root/${path}`,
    text,
  ]);
  return { ...topology, files: { ...topology.files, ...Object.fromEntries(placed) } };
}

/**
 * Adds actions that are played, hidden, before the lab opens. A failing command aborts
 * the lab, so append `|| true` to any that is allowed to fail.
 */
export function withSetup(topology: TopologySpec, ...actions: readonly Action[]): TopologySpec {
  return { ...topology, past: [...(topology.past ?? []), ...actions] };
}

/** True if etcd runs on the control plane nodes rather than on separate hosts. */
export function isStacked(topology: TopologySpec): boolean {
  return machinesOf(topology, 'etcd').length === 0;
}

export function machinesOf(topology: TopologySpec, role: MachineRole): MachineSpec[] {
  return topology.machines.filter((machine) => machine.role === role);
}

function numbered(count: number, name: string, role: MachineRole, first: number): MachineSpec[] {
  return Array.from({ length: count }, (_, at) => ({
    name: `${name}-${at + 1}`,
    address: `10.0.0.${first + at}`,
    role,
  }));
}
