/* The etcd members and API servers that carry requests: now, or once a host has been lost. */
import type { ApiServerView } from '../../../cluster/apiserver/apiserver.ts';
import type { BalancerView } from '../../../cluster/balancer/index.ts';
import type { EtcdView } from '../../../cluster/etcd/index.ts';
import type { Destination } from '../../../cluster/kernel/index.ts';
import type { ServerName } from '../../account/obstacle-shape.ts';
import { API_SERVER, checkApiServer } from '../../health/api-server.ts';
import { parseClient, type Client } from '../../health/api.ts';
import { ETCD, EtcdMembers } from '../../health/etcd.ts';
import { findServer } from '../../health/network.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { arePeersLinked } from '../../state/peer-links.ts';
import { reachability } from '../../state/reachability.ts';
import type { ComponentName } from '../../state/state-shape.ts';
import { present } from '../finding.ts';
import { hostAt, resolve } from '../rules/addresses.ts';
import type { World } from '../world.ts';

export interface Quorum {
  readonly leader: ObservedHost;
  /** The leader, and the voting members that it reaches. */
  readonly members: readonly ObservedHost[];
  readonly voters: number;
  readonly needed: number;
}

export interface ApiPath {
  /** Absent if kubectl connects straight to an API server. */
  readonly balancer?: ObservedHost;
  readonly servers: readonly ObservedHost[];
}

export function hostsRunning(
  world: World,
  name: ComponentName,
  lost?: ObservedHost,
): ObservedHost[] {
  return world
    .hostsOf(name)
    .filter((host) => host !== lost && host.process(name)?.state === 'running');
}

/** The leader stays while it reaches a majority. Otherwise, any member that does can win. */
export function findQuorum(world: World, lost?: ObservedHost): Quorum | undefined {
  const running = hostsRunning(world, 'etcd', lost).flatMap((host) => {
    const view = world.view<EtcdView>(host, 'etcd');
    return view ? [{ host, view }] : [];
  });
  const leaders = running.filter(({ view }) => view.role === 'leader');
  for (const { host: leader, view: own } of [...leaders, ...running]) {
    const voters = own.members().filter(({ isLearner }) => !isLearner);
    const members = running
      .filter(({ view }) => view.clusterId === own.clusterId)
      .filter(({ view }) => voters.some(({ ID }) => ID === view.memberId))
      .map(({ host }) => host)
      .filter((host) => arePeersLinked(leader.machine, host.machine) && !isShunned(world, host));
    if (members.includes(leader) && members.length >= own.needed())
      return { leader, members, voters: voters.length, needed: own.needed() };
  }
  return undefined;
}

/** Whether the leader doesn't hear from a member although the network is fine, as with bad TLS. */
function isShunned(world: World, host: ObservedHost): boolean {
  const { clusterId, memberId, role } = world.view<EtcdView>(host, 'etcd')!;
  return hostsRunning(world, 'etcd').some((other) => {
    const view = world.view<EtcdView>(other, 'etcd');
    if (role === 'leader' || view?.role !== 'leader' || view.clusterId !== clusterId) return false;
    return arePeersLinked(other.machine, host.machine) && !view.hears(memberId);
  });
}

/** Someone who is building a cluster may have a kubeconfig only on a node. */
export function findClient(world: World): (Client & { readonly host: ObservedHost }) | undefined {
  const nodes = world.cluster.topology.isEmpty ? world.hostsOf('kube-apiserver') : [];
  for (const host of [world.workstation, ...nodes]) {
    const client = parseClient(host.machine);
    if (!('level' in client)) return { ...client, host };
  }
  return undefined;
}

export function findApiPath(world: World, lost?: ObservedHost): ApiPath {
  const client = world.once('admin client', () => findClient(world), undefined);
  const quorum = findQuorum(world, lost);
  if (!client || !quorum) return { servers: [] };
  const etcd = new EtcdMembers(world.cluster);
  const reach = (from: ObservedHost, targets: readonly Destination[]): ObservedHost[] =>
    present(targets.map((target) => connect(world, from, target, API_SERVER))).filter(
      (host) =>
        host !== lost &&
        reachesQuorum(world, host, quorum) &&
        checkApiServer(host.process(API_SERVER)!, client, etcd).level !== 'down',
    );
  const { address, host, port } = client;
  const holder = world.host(world.kernel.network.peek(address, host.machine.netns)?.host.name);
  if (holder?.role !== 'balancer') return { servers: reach(host, [client]) };
  const isMoved = holder === lost && address === world.cluster.topology.virtual?.address;
  const balancer = isMoved ? hostsRunning(world, 'keepalived', lost)[0] : holder;
  if (
    !balancer ||
    !hostsRunning(world, 'haproxy', lost).includes(balancer) ||
    reachability(host.machine, balancer.machine, port) === 'blocked'
  )
    return { servers: [] };
  const { servers = [], usable = [] } =
    world.view<BalancerView>(balancer, 'haproxy')?.backendAt(port) ?? {};
  // A failover also brings in the backup servers, and those that have begun to pass their checks.
  const used = lost
    ? servers.filter((one) => one.isUsable || (!one.isUp && /^L\dOK/.test(one.lastCheck)))
    : usable;
  return {
    balancer,
    servers: reach(
      balancer,
      used.map(({ config }) => config),
    ),
  };
}

export function reachesQuorum(world: World, server: ObservedHost, { members }: Quorum): boolean {
  const view = world.view<ApiServerView>(server, API_SERVER);
  return (view?.dependencies().etcd.targets ?? []).some((target) => {
    const member = connect(world, server, resolve(server, target), ETCD);
    return member !== undefined && members.includes(member);
  });
}

function connect(
  world: World,
  from: ObservedHost,
  { address, port }: Destination,
  kind: ServerName,
): ObservedHost | undefined {
  const server = findServer(from.machine.netns, address, port, kind);
  return 'level' in server && server.level === 'down' ? undefined : hostAt(world, from, address);
}
