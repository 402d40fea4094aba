/* Scenes for the geometry tests. Booting every possible topology would take minutes. */
import type * as Protocol from '../../../labs/host/protocol/protocol.ts';
import type { ComponentName, ConnectionEnd, Scene } from '../../../labs/host/protocol/protocol.ts';
import { isStacked, type MachineSpec, type TopologySpec } from '../../../labs/topology/spec.ts';

export type Health = 'healthy' | 'stopped' | 'crashing' | 'partitioned' | 'off';

const AGENTS: readonly ComponentName[] = ['kubelet', 'containerd', 'kube-proxy'];
const STATUSES = [
  'Running',
  'CrashLoopBackOff',
  'Terminating',
  'ContainerCreating',
  'ImagePullBackOff',
];

/** A cluster with `podsPerNode` pods on each node, where every host has the same health. */
export function fakeScene(topology: TopologySpec, health: Health, podsPerNode: number): Scene {
  const { machines } = topology;
  const nodes = machines.filter(({ role }) => role === 'worker' || role === 'control-plane');
  const workers = nodes.filter(({ role }) => role === 'worker');
  const ends = machines.flatMap((host) =>
    componentsOn(topology, host).map((name) => ({ host: host.name, name })),
  );
  const pods = (workers.length > 0 ? workers : nodes).flatMap((node) =>
    podsOn(node, nodes.indexOf(node), podsPerNode, health),
  );
  const servers = nodes
    .filter((node) => !workers.includes(node))
    .map(({ name }) => ({ name, isUp: true }));
  const members = ends.filter(({ name }) => name === 'etcd').length;
  const isHealthy = health === 'healthy';
  return {
    atUs: 0,
    machines: machines.map((host) => ({
      ...host,
      isOn: health !== 'off',
      pods: [],
      units: [{ name: 'haproxy', state: 'active', isFrozen: false, balancer: { servers } }],
    })),
    links:
      health === 'partitioned'
        ? machines.flatMap((a) =>
            machines
              .filter((b) => b !== a)
              .map((b) => ({ from: a.name, to: b.name, state: 'cut' as const })),
          )
        : [],
    cluster: {
      components: ends.map((end) => ({
        ...end,
        status: isHealthy || health === 'partitioned' ? 'running' : health,
        ...roleOf(end),
      })),
      connections: connectionsOf(ends, isStacked(topology)).map(([from, to]) => ({
        from,
        to,
        status: isHealthy ? 'ok' : 'blocked',
      })),
      etcd: {
        members,
        available: isHealthy ? members : 1,
        needed: (members >> 1) + 1,
        hasQuorum: isHealthy,
      },
      nodes: nodes.map((node, at) => nodeOf(node.name, at, isHealthy)),
      ...objectsOf(pods, nodes, machines, isHealthy),
    },
  };
}

function componentsOn(topology: TopologySpec, { role }: MachineSpec): readonly ComponentName[] {
  const etcd: ComponentName[] = isStacked(topology) ? ['etcd'] : [];
  const byRole: Record<MachineSpec['role'], readonly ComponentName[]> = {
    'control-plane': [
      ...etcd,
      'kube-apiserver',
      'kube-scheduler',
      'kube-controller-manager',
      ...AGENTS,
    ],
    worker: AGENTS,
    balancer: topology.virtual ? ['haproxy', 'keepalived'] : ['haproxy'],
    etcd: ['etcd'],
    workstation: [],
  };
  return byRole[role];
}

function roleOf({ host, name }: ConnectionEnd): Pick<Protocol.ComponentState, 'role'> {
  if (!/^(etcd|keepalived|kube-scheduler|kube-controller-manager)$/.test(name)) return {};
  return { role: host.endsWith('-1') ? 'leader' : name === 'etcd' ? 'follower' : 'standby' };
}

function connectionsOf(
  ends: readonly ConnectionEnd[],
  stacked: boolean,
): [ConnectionEnd, ConnectionEnd][] {
  const balancer = ends.find(({ name }) => name === 'haproxy');
  const calls = (from: ConnectionEnd, to: ConnectionEnd): boolean => {
    const isLocal = from.host === to.host;
    if (to.name === 'haproxy')
      return (
        to === balancer &&
        (/^kube(ctl|-proxy)$/.test(from.name) ||
          (from.name === 'kubelet' && from.host.startsWith('worker')))
      );
    if (to.name === 'kube-apiserver')
      return (
        from.name === 'haproxy' ||
        (isLocal && /^kube(let|-scheduler|-controller-manager)$/.test(from.name))
      );
    if (to.name === 'etcd')
      return from.name === 'etcd'
        ? from.host < to.host
        : from.name === 'kube-apiserver' && (isLocal || !stacked);
    if (to.name === 'kubelet') return from.name === 'kube-apiserver';
    return to.name === 'containerd' && isLocal && from.name === 'kubelet';
  };
  return [{ host: 'workstation', name: 'kubectl' } as const, ...ends].flatMap((from) =>
    ends.filter((to) => calls(from, to)).map((to): [ConnectionEnd, ConnectionEnd] => [from, to]),
  );
}

function nodeOf(name: string, at: number, isReady: boolean): Protocol.NodeState {
  return {
    name,
    isReady,
    conditions: isReady ? [] : ['DiskPressure'],
    isCordoned: !isReady,
    taints: isReady
      ? []
      : ['node.kubernetes.io/unreachable:NoExecute', 'dedicated=batch:NoSchedule'],
    cpu: { requested: 1_950, allocatable: 2_000 },
    memory: { requested: 999 * 2 ** 20, allocatable: 4e9 },
    podCIDR: `10.244.${at}.0/24`,
  };
}

function podsOn(
  { name }: MachineSpec,
  at: number,
  count: number,
  health: Health,
): Protocol.PodState[] {
  return Array.from({ length: count }, (_, number) => {
    const replicaSet = `shop-679786b6f${number % 2}`;
    const status = health === 'healthy' ? 'Running' : STATUSES[number % STATUSES.length]!;
    return {
      namespace: 'default',
      name: `${replicaSet}-w${at}m${number}`,
      node: name,
      ip: `10.244.${at}.${number + 10}`,
      owner: { kind: 'Deployment', name: 'shop' },
      replicaSet,
      status,
      isReady: health === 'healthy',
      isRunning: health !== 'off',
      restarts: number % 3,
      createdUs: number,
      ...(health === 'off' && { evictionUs: 300e6 }),
    };
  });
}

function objectsOf(
  pods: readonly Protocol.PodState[],
  nodes: readonly MachineSpec[],
  machines: readonly MachineSpec[],
  isHealthy: boolean,
): Pick<Protocol.ClusterState, 'pods' | 'workloads' | 'services' | 'requests'> {
  const addresses = pods.map(({ ip }) => ip!);
  const targets = isHealthy ? addresses : [...addresses, '10.244.1.250'];
  const rejections = Object.fromEntries(nodes.map(({ name }) => [name, 'Insufficient memory']));
  const waiting = pods.slice(0, isHealthy ? 0 : 3).map(({ node: _node, ip: _ip, ...pod }) => ({
    ...pod,
    name: `${pod.name}p`,
    status: 'Pending',
    rejections,
  }));
  const replicaSets = [0, 1].map((at) => ({
    name: `shop-679786b6f${at}`,
    desired: 2,
    current: 1,
    ready: 1,
  }));
  const names = ['shop', 'a-workload-with-a-very-long-name', 'c', 'd', 'e', 'f'].slice(
    0,
    pods.length > 20 ? 6 : Math.min(2, pods.length),
  );
  return {
    pods: [...pods, ...waiting],
    workloads: names.map((name) => ({
      kind: 'Deployment',
      namespace: 'default',
      name,
      desired: pods.length,
      ready: 1,
      replicaSets: name === 'shop' ? replicaSets : [],
    })),
    services: names.map((name) => ({
      namespace: 'default',
      name,
      type: 'ClusterIP',
      clusterIP: '10.100.200.100',
      ports: [8080],
      portMappings: [],
      selector: '',
      expectedRules: Object.fromEntries(
        isHealthy ? [] : nodes.map((node) => [node.name, addresses]),
      ),
      endpoints: addresses.map((ip) => ({ ip, isReady: true })),
      rules: Object.fromEntries(nodes.map((node) => [node.name, targets])),
    })),
    requests: machines.slice(0, pods.length > 0 ? undefined : 0).map(({ name, role }, at) => ({
      id: at,
      atUs: 0,
      kind: 'request',
      host: name,
      program: 'curl',
      ...(role !== 'workstation' && at % 4 > 0 && { service: 'default/shop' }),
      target: targets.at(-1 - ((at * 3) % targets.length))!,
      result: isHealthy ? 'ok' : 'failed',
    })),
  };
}
