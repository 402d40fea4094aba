export { withStorage } from './with-storage.ts';

/** What a machine is for. It decides its files, its units and its daemons. */
export type MachineRole = 'etcd' | 'workstation' | 'control-plane' | 'worker' | 'balancer';

/** One machine to build. */
export interface MachineSpec {
  readonly name: string;
  readonly address: string;
  readonly role: MachineRole;
  /** The zone that it stands in; left out where it stands in none: see zones.ts. */
  readonly zone?: string;
}

/** What the machines of a topology are delivered with: see profiles/. A page loads no other. */
export type ProfileName = 'etcd' | 'kubernetes' | 'kubernetes-vip';

/** What to build: the machines, in the order in which a picture shows them. */
export interface TopologySpec {
  readonly name: string;
  readonly profile: ProfileName;
  readonly machines: readonly MachineSpec[];
  readonly virtual?: VirtualAddress;
  /** True where Services have names: CoreDNS runs, and the machines know a name server. */
  readonly hasNames?: true;
  /** The Kubernetes release, such as `v1.35.7`. The default is the latest that the lab has. */
  readonly version?: string;
  /** True where Kubernetes isn't installed yet. Roles then only say what a host is meant for. */
  readonly isEmpty?: true;
  /** True where the API holds kubeadm's ConfigMaps and RBAC, so nodes can join and upgrade. */
  readonly hasKubeadm?: true;
  /** True where the default namespace starts empty, and its workloads' outages are tracked. */
  readonly isForManifests?: true;
  /** What lies on the workstation besides, by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** What was typed at the workstation before a reader comes. */
  readonly past?: readonly string[];
}

/** What two balancers share: the one that is master is reached by it. */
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
 * A number of etcd members, each on a machine of its own, and a workstation to command them from.
 *
 * Units:   `members` from 1 to 9
 */
export function etcdTopology(members: number): TopologySpec {
  const machines = numbered(members, 'etcd', 'etcd', 11);
  return { name: `etcd-${members}`, profile: 'etcd', machines: [workstation, ...machines] };
}

/**
 * A Kubernetes cluster with stacked etcd: every control-plane machine runs an API server, a
 * controller manager and the etcd member that serves it; a balancer stands before the API servers.
 *
 * Units:   `controlPlanes` from 1 to 7, `workers` from 0 to 9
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
 * A Kubernetes cluster with external etcd: the members are on machines of their own, and every API
 * server may ask any of them.
 *
 * Units:   `members` and `controlPlanes` from 1 to 7, `workers` from 0 to 9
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
 * Stacked etcd with two balancers, `lb-1` and `lb-2`: `lb` is whichever of them holds the address.
 *
 * Units:   as for `stackedTopology`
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
 * Stacked etcd on three control-plane machines, with some workers, in two zones (two of the three
 * control-plane machines are in the first) or in three. Balancer and workstation are in none: a
 * cloud's balancer is the region's, and it outlives a zone.
 */
export function zonedTopology(zones: 2 | 3, workers = 2): TopologySpec {
  const { profile, machines } = stackedTopology(3, workers);
  const zoneOf = (machine: MachineSpec): string => {
    const alike = machines.filter(({ role }) => role === machine.role);
    return zoneNames[Math.floor((alike.indexOf(machine) * zones) / alike.length)]!;
  };
  return {
    name: `stacked-${zones}-zones`,
    profile,
    machines: machines.map((machine) => {
      const isNode = machine.role === 'control-plane' || machine.role === 'worker';
      return isNode ? { ...machine, zone: zoneOf(machine) } : machine;
    }),
  };
}

/** The same cluster with CoreDNS. */
export function withNames(topology: TopologySpec): TopologySpec {
  return { ...topology, hasNames: true };
}

/** The same cluster at one of `KUBERNETES_VERSIONS`. */
export function withVersion(topology: TopologySpec, version: string): TopologySpec {
  return { ...topology, version };
}

/** The same hosts before Kubernetes is installed, for the reader to build the cluster on. */
export function withEmptyHosts(topology: TopologySpec): TopologySpec {
  const name = `empty-${topology.name.replace(/^stacked-/, '')}`;
  return { ...withNames(topology), name, isEmpty: true };
}

/** The same cluster with everything that `kubeadm init` adds: CoreDNS, ConfigMaps and RBAC. */
export function withKubeadm(topology: TopologySpec): TopologySpec {
  return { ...withNames(topology), hasKubeadm: true };
}

/** The same with files on its workstation. Shape: `shop.yaml` lies where the reader works */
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
 * The same after some command lines, which were typed at the workstation before the reader comes. A
 * line that fails is a fault of the lab, and ends it: `… || true` where it may.
 */
export function withPast(topology: TopologySpec, ...lines: readonly string[]): TopologySpec {
  return { ...topology, past: [...(topology.past ?? []), ...lines] };
}

/** True where every control-plane machine has an etcd member of its own. */
export function isStacked(topology: TopologySpec): boolean {
  return machinesOf(topology, 'etcd').length === 0;
}

/** The machines of a topology with a role. */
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
