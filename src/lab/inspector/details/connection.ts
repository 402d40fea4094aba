import type {
  ConnectionEnd,
  ConnectionState,
  Scene,
} from '../../../../labs/host/protocol/protocol.ts';
import {
  findComponent,
  findHost,
  linksBetween,
} from '../../../../labs/observers/account/components.ts';
import {
  connectionsOf,
  connectionStatus,
  isSameEnd,
} from '../../../diagram/scene/scene-queries.ts';
import { onHost, type Action } from '../actions/action.ts';
import { componentActions } from '../actions/component-actions.ts';
import { kubeletPortActions, linkActions } from '../actions/network-actions.ts';
import { componentLogs } from './component-logs.ts';
import {
  badValue,
  componentLink,
  fact,
  hostLink,
  type Details,
  type Fact,
  type FactValue,
} from './details.ts';
import { CONNECTION_SUMMARIES } from './summary-table.ts';

const LINK_FAULTS = { cut: 'blocked', slow: 'delayed', lossy: 'losing packets' } as const;

export function connectionDetails(
  scene: Scene,
  from: ConnectionEnd,
  to: ConnectionEnd,
): Details | undefined {
  const server = findHost(scene, to.host);
  if (!server || !findHost(scene, from.host)) return undefined;
  const status = connectionStatus(scene, from, to);
  const client = findComponent(scene, from);
  const port = portOf(from, to);
  const faults = linksBetween(scene, from.host, to.host).map((link) =>
    badValue(`${link.from} → ${link.to} ${LINK_FAULTS[link.state]}`),
  );
  if (port && server.closedPorts?.includes(port))
    faults.push(badValue(`${to.host} drops packets to port ${port}`));
  const healthy = from.host === to.host ? 'within one host' : 'no packet loss or added delay';
  const probe = to.name === 'containerd' ? 'crictl version' : `ping -c 3 ${to.host}`;
  return {
    status: status === 'ok' ? { text: 'healthy' } : { text: status, isBad: status !== 'idle' },
    summary:
      CONNECTION_SUMMARIES[`${from.name} ${to.name}`] ??
      CONNECTION_SUMMARIES[from.name] ??
      'The network path between two hosts.',
    facts: [
      ...(from.name === to.name
        ? [fact('Peers', endLink(scene, from), endLink(scene, to))]
        : [fact('Client', endLink(scene, from)), fact('Server', endLink(scene, to))]),
      fact('Network', ...faults, faults.length === 0 && status !== 'blocked' && healthy),
    ],
    command: onHost(from.host, port ? `nc -zv -w 2 ${to.host} ${port}` : probe),
    logs: client && componentLogs(scene, client),
    actions: connectionActions(scene, from, to),
  };
}

/** Links to a component's connections, including those that the diagram leaves out. */
export function connectionFacts(scene: Scene, end: ConnectionEnd): Fact[] {
  const all = connectionsOf(scene).filter(
    ({ from, to }) => isSameEnd(from, end) || isSameEnd(to, end),
  );
  const link = ({ from, to, status }: ConnectionState): FactValue => {
    const { host, name } = isSameEnd(from, end) ? to : from;
    const remote = name === end.name ? host : `${name} on ${host}`;
    return {
      text: host === end.host ? name : remote,
      target: { type: 'connection', from, to },
      ...(status !== 'ok' && { note: status, isBad: status !== 'idle' }),
    };
  };
  const peers = all.filter(({ from, to }) => from.name === to.name).map(link);
  return [
    // Peers may be listed once for each direction.
    fact('Peer links', ...new Map(peers.map((peer) => [peer.text, peer])).values()),
    fact('Calls', ...all.filter(({ to }) => to.name !== end.name).map(link)),
    fact('Called by', ...all.filter(({ from }) => from.name !== end.name).map(link)),
  ];
}

function endLink(scene: Scene, end: ConnectionEnd): FactValue {
  const component = findComponent(scene, end);
  return component
    ? { ...componentLink(scene, component), text: `${end.name} on ${end.host}` }
    : hostLink(end.host);
}

function portOf(from: ConnectionEnd, to: ConnectionEnd): number | undefined {
  if (to.name === 'etcd') return from.name === 'etcd' ? 2380 : 2379;
  if (to.name === 'kubelet') return 10250;
  return to.name === 'haproxy' || to.name === 'kube-apiserver' ? 6443 : undefined;
}

function connectionActions(scene: Scene, from: ConnectionEnd, to: ConnectionEnd): Action[] {
  if (from.host === to.host) {
    // A connection within one host has no network to break, so offer the server's actions instead.
    const server = findComponent(scene, to);
    return server ? componentActions(scene, server) : [];
  }
  const firewall = to.name === 'kubelet' ? kubeletPortActions(scene, to.host) : [];
  return [
    ...firewall.map((action) => ({ ...action, isMain: true })),
    ...linkActions(scene, from.host, to.host),
  ];
}
