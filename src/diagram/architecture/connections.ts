/* The lines between hosts. Many-to-many connections share a bus to save space. */
import type { ConnectionState, MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { drawNote } from '../shapes/boxes.ts';
import { bottom, centerX, centerY, rect, right } from '../shapes/geometry.ts';
import type { Point, Rect } from '../shapes/geometry.ts';
import { drawConnection, drawLine, path } from '../shapes/lines.ts';
import { pickConnection, routeOf, verticalPath } from '../shapes/lines.ts';
import { combineShapes, type LineStatus, type Shapes } from '../shapes/shapes.ts';
import type { ArchitectureLayout } from './layout.ts';
import { drawRaftLinks, membersOf } from './raft-links.ts';
import type { EtcdTiers } from './tier.ts';

const BEST_FIRST: readonly LineStatus[] = ['ok', 'slow', 'blocked', 'failing', 'idle'];
/** Status priority for a shared line. One blocked client is shown even if others get through. */
const BLOCKED_FIRST: readonly LineStatus[] = ['blocked', 'slow', 'ok', 'failing', 'idle'];

export function drawConnections(index: ClusterIndex, layout: ArchitectureLayout): Shapes {
  return combineShapes(
    ...drawTunnels(index, layout),
    ...drawClients(index, layout),
    ...drawBackends(index, layout),
    ...drawExternalEtcd(index, layout),
    ...drawRaftLinks(index, membersOf(layout)),
  );
}

function drawClients(index: ClusterIndex, layout: ArchitectureLayout): Partial<Shapes>[] {
  const { balancer, kubectl, workers } = layout;
  const [admin] = index.connections({ name: 'kubectl' });
  return [
    drawConnection(admin, verticalPath(kubectl, balancer, centerX(kubectl))),
    ...workers.hosts.flatMap(({ card, host, layout: { kubelet, proxy } }) =>
      (
        [
          ['kube-proxy', proxy],
          ['kubelet', kubelet],
        ] as const
      ).map(([name, area]) => {
        if (!area) return {};
        const calls = index.connections({ host: host.name, name });
        const x = Math.min(centerX(area) - (name === 'kubelet' ? 10 : 0), right(balancer) - 8);
        const start: Point = [Math.max(x, area.x + 5), area.y];
        const points = workers.exit(card, start, bottom(balancer));
        return drawConnection(
          calls.find(({ to }) => to.name !== 'containerd'),
          points,
        );
      }),
    ),
  ];
}

function drawBackends(index: ClusterIndex, layout: ArchitectureLayout): Partial<Shapes>[] {
  const { balancer, controlPlane } = layout;
  const active = index.leader('haproxy').host;
  return controlPlane.hosts.map(({ card, host, layout: { apiserver } }) => {
    const [call] = index.connections({ host: active, name: 'haproxy' }, { host: host.name });
    const x = Math.max(apiserver.x + 6, Math.min(centerX(apiserver), right(balancer) - 10));
    return drawConnection(
      call,
      controlPlane.exit(card, [x, bottom(apiserver)], balancer.y).toReversed(),
    );
  });
}

export function drawExternalEtcd(index: ClusterIndex, layout: EtcdTiers): Partial<Shapes>[] {
  const { controlPlane, etcd } = layout;
  if (etcd.hosts.length === 0) return [];
  const y = Math.round((etcd.bottom + controlPlane.top) / 2) + 2;
  const calls = index.connections({ name: 'kube-apiserver' }, { name: 'etcd' });
  const [clients, servers] = [
    hostsIn(controlPlane.hosts, calls, 'from'),
    hostsIn(etcd.hosts, calls, 'to'),
  ];
  if (clients.length === 0 || servers.length === 0) return [];
  const sources = clients.map(({ card, host, layout: { apiserver, laneX } }) => ({
    host: host.name,
    points: controlPlane.exit(card, [laneX, apiserver.y], y),
  }));
  const sinks = servers.map(({ card, host, layout: { member } }) => ({
    host: host.name,
    points: etcd.exit(card, [centerX(member) - 20, bottom(member)], y).toReversed(),
  }));
  const xs = [
    ...sources.map(({ points }) => points.at(-1)![0]),
    ...sinks.map(({ points }) => points[0]![0]),
  ];
  const bus = path([Math.min(...xs), y], { x: Math.max(...xs) });
  return [
    ...(bus.length > 1
      ? [drawLine('etcd-bus', 'call', bus, pickConnection(calls, BEST_FIRST)?.status, false)]
      : []),
    ...drawBranches('call', calls, sources, sinks),
    { routes: joinRoutes(calls, sources, sinks, []) },
  ];
}

/** The API servers' own connections to the kubelets, for logs, exec and port-forward. */
function drawTunnels(index: ClusterIndex, layout: ArchitectureLayout): Partial<Shapes>[] {
  const { balancer, controlPlane, width, workers } = layout;
  if (workers.hosts.length === 0) return [];
  const x = width - 9;
  const above = controlPlane.bottom + Math.floor((balancer.y - controlPlane.bottom) / 2);
  const below = bottom(balancer) + Math.ceil((workers.top - bottom(balancer)) / 2) + 1;
  const calls = index
    .connections({ name: 'kube-apiserver' }, { name: 'kubelet' })
    .filter(({ to }) => index.host(to.host)?.role === 'worker');
  const [clients, servers] = [
    hostsIn(controlPlane.hosts, calls, 'from'),
    hostsIn(workers.hosts, calls, 'to'),
  ];
  if (clients.length === 0 || servers.length === 0) return [];
  const sources = clients.map(({ card, host, layout: { apiserver } }) => ({
    host: host.name,
    points: controlPlane.exit(card, [right(apiserver) - 16, bottom(apiserver)], above),
  }));
  const sinks = servers.map(({ card, host, layout: { kubelet } }) => ({
    host: host.name,
    points: workers.exit(card, [centerX(kubelet) + 12, kubelet.y], below).toReversed(),
  }));
  const start = Math.min(...sources.map(({ points }) => points.at(-1)![0]));
  const end = Math.min(...sinks.map(({ points }) => points[0]![0]));
  const trunk = path([start, above], { x }, { y: below }, { x: end });
  const isUsed = calls.some(({ status }) => status !== 'idle');
  const room: Rect = rect(right(balancer) + 6, centerY(balancer) - 7, x - right(balancer) - 12, 14);
  return [
    drawLine('kubelet-bus', 'tunnel', trunk, isUsed ? 'ok' : 'idle', false),
    ...drawBranches('tunnel', calls, sources, sinks),
    {
      routes: joinRoutes(calls, sources, sinks, [
        [x, above],
        [x, below],
      ]),
    },
    {
      boxes:
        room.width < 60
          ? []
          : [drawNote('tunnel', room, { wording: ['logs, exec'], anchor: 'end' })],
    },
  ];
}

/** Selects the hosts that are at the given end of a call, since only they connect to the bus. */
function hostsIn<T extends { readonly host: MachineSnapshot }>(
  hosts: readonly T[],
  calls: readonly ConnectionState[],
  end: 'from' | 'to',
): T[] {
  return hosts.filter(({ host }) => calls.some((call) => call[end].host === host.name));
}

interface Branch {
  readonly host: string;
  readonly points: readonly Point[];
}

/** Draws one branch of the bus per host. A branch represents all of that host's connections. */
function drawBranches(
  kind: 'call' | 'tunnel',
  calls: readonly ConnectionState[],
  sources: readonly Branch[],
  sinks: readonly Branch[],
): Partial<Shapes>[] {
  return [
    ...sources.map(({ host, points }) => {
      const call = pickConnection(
        calls.filter(({ from }) => from.host === host),
        BEST_FIRST,
      );
      return drawConnection(call, points, { kind, hasArrow: false, id: `${kind}-from-${host}` });
    }),
    ...sinks.map(({ host, points }) => {
      const call = pickConnection(
        calls.filter(({ to }) => to.host === host),
        BLOCKED_FIRST,
      );
      return drawConnection(call, points, { kind, id: `${kind}-to-${host}` });
    }),
  ];
}

function joinRoutes(
  calls: readonly ConnectionState[],
  sources: readonly Branch[],
  sinks: readonly Branch[],
  between: readonly Point[],
): Shapes['routes'] {
  const of = (branches: readonly Branch[], host: string): readonly Point[] =>
    branches.find((branch) => branch.host === host)?.points ?? [];
  return calls.map((call) =>
    routeOf(call, [...of(sources, call.from.host), ...between, ...of(sinks, call.to.host)]),
  );
}
