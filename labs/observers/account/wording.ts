/* The account in English. A lab's sentence, a demo's and _Why?_ take their words from here. */
import type { AppHealth, HealthLevel, ServiceHealth } from '../health/health-shape.ts';
import type { CertificateProblem, MemberCount, Obstacle, ServerName } from './obstacle-shape.ts';
import { TO_READER } from './voice.ts';

const SERVERS: Readonly<Record<ServerName, string>> = {
  haproxy: 'load balancer',
  'kube-apiserver': 'API server',
  etcd: 'etcd member',
};

const CERTIFICATE_PROBLEMS: Readonly<Record<CertificateProblem, string>> = {
  expired: 'has expired',
  'not yet valid': 'isn’t valid yet',
  'unknown authority': 'isn’t trusted',
  invalid: 'isn’t valid',
};

type Clauses = {
  readonly [Kind in Obstacle['kind']]: (obstacle: Obstacle & { readonly kind: Kind }) => string;
};

const CLAUSES: Clauses = {
  'unused-address': ({ address }) => `no host has the IP address ${address}`,
  'powered-off': ({ host }) => `${host} is powered off`,
  partitioned: ({ from, host }) => `${from} can’t reach ${host}`,
  firewall: ({ from, host, isEverywhere, port }) =>
    `a firewall blocks port ${port}${isEverywhere ? '' : ` from ${from} to ${host}`}`,
  'not-running': ({ host, isEverywhere, server }) =>
    isEverywhere
      ? `no ${SERVERS[server]} is running`
      : `${formatServer(server, host)} isn’t running`,
  frozen: ({ host, isEverywhere, server }) =>
    `${isEverywhere ? `every ${SERVERS[server]}` : formatServer(server, host)} is frozen`,
  'wrong-port': ({ host, port, server }) =>
    `${formatServer(server, host)} isn’t listening on port ${port}`,

  'bad-kubeconfig': () => 'kubectl’s kubeconfig is missing or invalid',
  'unresolved-server': () => 'the server name in the kubeconfig doesn’t resolve',
  'client-certificate': ({ problem }) =>
    `kubectl’s client certificate ${CERTIFICATE_PROBLEMS[problem]}`,
  'not-a-server': ({ host }) => `the kubeconfig points to ${host}, which has no API server`,

  'no-virtual-ip': () => 'no reachable load balancer holds the virtual IP',
  'no-backends': () => 'the load balancer has no backends',
  webhook: () => 'an admission webhook isn’t answering',
  'control-plane-off': ({ nodes }) =>
    `${nodes > 1 ? 'every' : 'the only'} control plane node is powered off`,
  'health-checks': () => 'the API server hasn’t passed its health checks',
  'none-in-rotation': () => 'the load balancer has no backend in rotation',
  'backend-port': ({ port }) =>
    `the load balancer uses port ${port}, but no API server answers there`,
  'dead-backends': ({ hosts }) => `the load balancer still sends requests to ${formatHosts(hosts)}`,
  'dead-members': ({ hosts }) => `an API server still sends requests to ${formatHosts(hosts)}`,
  'server-certificate': ({ host, isEverywhere, problem }) =>
    `${formatCertificate(host, isEverywhere)} ${CERTIFICATE_PROBLEMS[problem]}`,
  'unlisted-name': ({ host, isEverywhere, name }) =>
    `${formatCertificate(host, isEverywhere)} doesn’t list ${name}`,
  reconnecting: ({ host, isEverywhere }) =>
    isEverywhere
      ? 'the API servers haven’t reconnected to etcd'
      : `the API server on ${host} hasn’t reconnected to etcd`,

  'etcd-stopped': () => 'etcd isn’t running',
  'etcd-frozen': () => 'etcd is frozen',
  'etcd-split': () => 'etcd’s members can’t reach each other to form a quorum',
  election: () => 'etcd is electing a leader',
  'no-space': () => 'etcd has raised its NOSPACE alarm',
  'no-quorum': formatQuorum,
  'cut-from-leader': ({ host }) => `the etcd member on ${host} can’t reach the leader`,

  'no-service': () => 'it no longer has a Service',
  'no-chosen-endpoints': () => 'kube-proxy sends its traffic to no pod',
  'no-endpoints': () => 'its Service has no ready endpoints',
  'no-rules': () => 'kube-proxy hasn’t written its Service’s rules',
  'stale-rule': () => 'the Service’s rules still point to an old pod IP',
  'scaled-to-zero': () => 'it’s scaled to zero replicas',
  'no-pods': () => 'it has no pods',
  unscheduled: () => 'its pods aren’t scheduled to a node',
  'no-container': () => 'none of its containers is running',
  'nodes-off': ({ hosts }) =>
    hosts.length > 1
      ? 'its pods are assigned only to nodes that are powered off'
      : `its pods are assigned only to ${hosts[0]}, which is powered off`,
  'dead-node': ({ host }) => `requests still go to ${host}, which is powered off`,
  'pod-frozen': ({ host, isEverywhere }) =>
    isEverywhere ? 'its pods are frozen' : `a pod on ${host} is frozen`,
  'error-page': ({ host, isEverywhere }) =>
    isEverywhere ? 'its pods answer with an error' : `a pod on ${host} answers with an error`,
  'no-listener': ({ host, port }) => `nothing listens on port ${port} of ${host}`,
  'wrong-target-port': ({ host, isEverywhere, port }) =>
    isEverywhere
      ? `its pods aren’t listening on the Service’s target port, ${port}`
      : `a pod on ${host} isn’t listening on target port ${port}`,

  'rival-leaders': () => 'etcd has more than one leader',
  'erratic-quorum': () => 'the changed rule in quorum.ts keeps changing its answer',
  'refuses-updates': () => 'the changed rule in stale.ts refuses updates that are current',
  diverged: ({ host }) => `the etcd member on ${host} has a log that conflicts with the leader’s`,
};

/** A clause: `etcd has 1 of 3 members, and needs 2`. */
export function formatObstacle(obstacle: Obstacle): string {
  const format = CLAUSES[obstacle.kind] as (obstacle: Obstacle) => string;
  return format(obstacle);
}

/** The clause for whatever stops these requests, if anything does. */
export function formatReason(health: ServiceHealth | undefined): string | undefined {
  return health?.obstacle && formatObstacle(health.obstacle);
}

export function formatQuorum({ available, members, needed }: MemberCount): string {
  return `etcd has ${available} of ${members} member${members === 1 ? '' : 's'}, and needs ${needed}`;
}

export function formatServer(server: ServerName, host: string): string {
  return `the ${SERVERS[server]} on ${host}`;
}

function formatCertificate(host: string, isEverywhere = false): string {
  return isEverywhere ? 'each API server’s certificate' : `the API server’s certificate on ${host}`;
}

export function formatCount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

export function formatHosts(hosts: readonly string[]): string {
  const shown = hosts.length > 3 ? [...hosts.slice(0, 2), `${hosts.length - 2} more`] : hosts;
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}` : shown.join();
}

const API_STATES: Partial<Record<HealthLevel, string>> = {
  up: 'The API is up',
  partial: 'Some API requests fail',
  'read-only': 'The API is read-only',
  down: 'The API is down',
};

/** Undefined if the account can't tell. */
export function formatApiState(api: ServiceHealth, voice = TO_READER): string | undefined {
  if (api.isElecting) return 'The API is paused';
  if (api.isClientFault && api.level === 'down') return `${voice.Your} API requests fail`;
  return API_STATES[api.level];
}

const ETCD_STATES: Partial<Record<HealthLevel, string>> = {
  up: 'etcd accepts writes',
  partial: 'Some writes fail',
  'read-only': 'etcd is read-only',
  down: 'Writes fail',
};

/** Undefined if the account can't tell. */
export function formatEtcdState(etcd: ServiceHealth): string | undefined {
  return etcd.isElecting ? 'Writes are paused' : ETCD_STATES[etcd.level];
}

/** For after `the`. */
export function formatAppName(name: string): string {
  return name === 'shop' ? 'shop' : `${name} app`;
}

/** For an app of which some or all requests fail. */
export function formatAppFailure({ isServed, level, name }: AppHealth): string {
  if (level === 'down') return `The ${formatAppName(name)} is down`;
  return `Some ${name} ${isServed ? 'requests fail' : 'pods are down'}`;
}
