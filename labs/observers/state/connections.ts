import type { Destination } from '../../cluster/kernel/index.ts';
import type { TopologySpec } from '../../topology/spec.ts';
import { configuredServers } from './configured-servers.ts';
import type { ObservedHost } from './hosts.ts';
import { arePeersLinked, PEER_PORT } from './peer-links.ts';
import { reachability } from './reachability.ts';
import type {
  ComponentName,
  ComponentState,
  ConnectionEnd,
  ConnectionState,
} from './state-shape.ts';

const KUBELET_PORT = 10_250;

/** The components that each client's configuration can point at. */
const SERVERS: Partial<Record<ConnectionEnd['name'], readonly ComponentName[]>> = {
  kubectl: ['haproxy', 'kube-apiserver'],
  kubelet: ['haproxy', 'kube-apiserver'],
  'kube-proxy': ['haproxy', 'kube-apiserver'],
  'kube-scheduler': ['haproxy', 'kube-apiserver'],
  'kube-controller-manager': ['haproxy', 'kube-apiserver'],
  haproxy: ['kube-apiserver'],
  'kube-apiserver': ['etcd'],
};

/** Problems that keep a server from answering its clients. */
const OUTAGES = new Set(['no leader', 'not ready', 'no backends', 'removed', 'cert expired']);

interface End {
  readonly host: ObservedHost;
  readonly name: ConnectionEnd['name'];
}

interface Client extends End {
  readonly configured: () => readonly Destination[];
  /**
   * The last valid server addresses, kept so that a stopped or misconfigured client's connections
   * are still drawn.
   */
  known: readonly Destination[];
}

interface Route {
  readonly from: End;
  readonly to: End;
  /** Absent for a Unix socket. */
  readonly port?: number;
  /** No server has the address that the client uses. */
  readonly isUnresolved?: boolean;
}

type FindState = (end: End) => ComponentState | undefined;

export class ConnectionObserver {
  readonly #hosts: readonly ObservedHost[];
  readonly #virtualIp: string | undefined;
  readonly #clients: readonly Client[];
  readonly #nodeRoutes: readonly Route[];
  readonly #peerRoutes: readonly Route[];

  constructor({ virtual }: TopologySpec, hosts: readonly ObservedHost[]) {
    this.#hosts = hosts;
    this.#virtualIp = virtual?.address;
    const ends = hosts.flatMap((host): End[] =>
      host.role === 'workstation'
        ? [{ host, name: 'kubectl' }]
        : host.components.map((name) => ({ host, name })),
    );
    const all = (wanted: ComponentName): End[] => ends.filter(({ name }) => name === wanted);
    this.#clients = ends
      .filter(({ name }) => name in SERVERS)
      .map((end) => ({ ...end, configured: configuredServers(end.host, end.name), known: [] }));
    this.#nodeRoutes = all('kubelet').flatMap((kubelet): Route[] => [
      { from: kubelet, to: { host: kubelet.host, name: 'containerd' } },
      ...(kubelet.host.role === 'etcd' ? [] : all('kube-apiserver')).map((from) => ({
        from,
        to: kubelet,
        port: KUBELET_PORT,
      })),
    ]);
    this.#peerRoutes = all('etcd').flatMap((from, index, members) =>
      members.slice(index + 1).map((to) => ({ from, to })),
    );
  }

  read(components: readonly ComponentState[]): ConnectionState[] {
    const byHost = new Map(
      this.#hosts.map(({ name }) => [name, new Map<string, ComponentState>()]),
    );
    for (const state of components) byHost.get(state.host)!.set(state.name, state);
    const find: FindState = (end) => byHost.get(end.host.name)!.get(end.name);
    const exists = (end: End): boolean =>
      end.name === 'kubectl' || (find(end)?.status ?? 'absent') !== 'absent';
    const bothExist = ({ from, to }: Route): boolean => exists(from) && exists(to);
    // Skip a powered-off host that has no etcd member, because it was never set up or was removed.
    const isVacant = (end: End): boolean =>
      !end.host.machine.isOn && (end.host.isEmpty || find(end)?.problem === 'removed');
    const peers = this.#peerRoutes.filter(({ from, to }) => !isVacant(from) && !isVacant(to));
    const routes = [
      ...this.#clients.filter(exists).flatMap((one) => this.#routesOf(one)),
      ...this.#nodeRoutes.filter(bothExist),
    ];
    return [
      ...routes.map((route) => stateOf(route, clientStatus(route, find))),
      ...peers.filter(bothExist).map((route) => stateOf(route, peerStatus(route, find))),
    ];
  }

  #routesOf(client: Client): Route[] {
    const valid = client.configured().filter(({ address }) => this.#serverAt(client, address));
    if (valid.length > 0) client.known = valid;
    const routes: Route[] = [];
    for (const { address, port } of client.known) {
      const to = this.#serverAt(client, address);
      if (!to || routes.some((route) => route.to.host === to.host)) continue;
      const isUnheld = address === this.#virtualIp && !to.host.machine.netns.holds(address);
      routes.push({ from: client, to, port, isUnresolved: valid.length === 0 || isUnheld });
    }
    return routes;
  }

  #serverAt(client: End, address: string): End | undefined {
    const host = this.#hostAt(client.host, address);
    const name = SERVERS[client.name]?.find(
      (server) => host?.planned.includes(server) || host?.hasRun(server),
    );
    return host && name && { host, name };
  }

  /** Doesn't use `Network.find`, which would update the client's ARP cache. */
  #hostAt(client: ObservedHost, address: string): ObservedHost | undefined {
    if (address.startsWith('127.')) return client;
    const holders = this.#hosts.filter(({ machine }) => machine.netns.holds(address));
    if (address !== this.#virtualIp) return holders[0];
    const cached = client.machine.netns.neighbours.get(address);
    return (
      holders.find(({ machine }) => machine.netns === cached) ??
      holders[0] ??
      this.#hosts.find(({ role }) => role === 'balancer')
    );
  }
}

function stateOf({ from, to }: Route, status: ConnectionState['status']): ConnectionState {
  return {
    from: { host: from.host.name, name: from.name },
    to: { host: to.host.name, name: to.name },
    status,
  };
}

function clientStatus(
  { from, to, port, isUnresolved }: Route,
  find: FindState,
): ConnectionState['status'] {
  const [client, server] = [find(from), find(to)];
  const isActive = client
    ? ['running', 'starting', 'crashing'].includes(client.status)
    : from.host.machine.isOn;
  // A load balancer may list API servers that aren't set up yet.
  if (!isActive || (from.name === 'haproxy' && server?.status === 'absent')) return 'idle';
  const network =
    port === undefined ? 'ok' : reachability(from.host.machine, to.host.machine, port);
  if (network === 'blocked') return network;
  const isListening = port === undefined || to.host.machine.netns.listeners.has(port);
  const isServing = server?.status === 'running' && !OUTAGES.has(server.problem ?? '');
  if (!isListening || !isServing) return 'failing';
  // A client may be crashing because of this connection, so its faults are reported first.
  if (client && client.status !== 'running') return 'idle';
  return isUnresolved ? 'failing' : network;
}

/**
 * The status of the link between two etcd members. Each dials the other, so their order is
 * irrelevant.
 */
function peerStatus({ from, to }: Route, find: FindState): ConnectionState['status'] {
  const members = [find(from), find(to)];
  if (members.every((member) => member?.status !== 'running')) return 'idle';
  const directions = [
    reachability(from.host.machine, to.host.machine, PEER_PORT),
    reachability(to.host.machine, from.host.machine, PEER_PORT),
  ];
  if (!arePeersLinked(from.host.machine, to.host.machine)) return 'blocked';
  const isOut = (member: ComponentState | undefined): boolean =>
    member?.status !== 'running' ||
    member.problem === 'other cluster' ||
    member.problem === 'removed';
  if (members.some(isOut)) return 'failing';
  return directions.includes('slow') ? 'slow' : 'ok';
}
