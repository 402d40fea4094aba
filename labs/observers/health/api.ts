import type { BalancerView } from '../../cluster/balancer/index.ts';
import { restConfigOf } from '../../cluster/client/rest/kubeconfig.ts';
import type { NetworkNamespace, Process } from '../../cluster/kernel/index.ts';
import { resolveHostName } from '../../cluster/machine/hosts-file.ts';
import type { FileReader } from '../../cluster/machine/index.ts';
import type { TlsOptions } from '../../cluster/net/tls/tls.ts';
import type { TopologySpec } from '../../topology/spec.ts';
import { ADMIN_KUBECONFIG } from '../state/configured-servers.ts';
import type { ObservedHost } from '../state/hosts.ts';
import { API_SERVER, checkApiServer } from './api-server.ts';
import type { EtcdMembers } from './etcd.ts';
import { cacheByFiles } from './file-cache.ts';
import type { ServiceHealth } from './health-shape.ts';
import { checkFrozen, findServer, runs } from './network.ts';
import { clientFault, combine, down, UNKNOWN } from './outcome.ts';

const BALANCER = 'haproxy';
const ADMIN_CONF = '/etc/kubernetes/admin.conf';
const NO_KUBECONFIG = clientFault({ kind: 'bad-kubeconfig' });

export interface Client extends TlsOptions {
  readonly address: string;
  readonly port: number;
}

/** Follows kubectl's requests. The result is undefined until the cluster is built. */
export function followApi(
  { isEmpty, virtual }: TopologySpec,
  hosts: readonly ObservedHost[],
): (etcd: EtcdMembers) => ServiceHealth | undefined {
  // Someone who is building a cluster may have a kubeconfig only on a node.
  const clients = [
    ...hosts.filter(({ role }) => role === 'workstation'),
    ...hosts.filter(({ role }) => isEmpty && role === 'control-plane'),
  ].map(({ machine }) => ({ netns: machine.netns, read: cacheByFiles(machine, parseClient) }));

  const admins = hosts
    .filter(({ role }) => role === 'control-plane')
    .map(({ machine }) => cacheByFiles(machine, (reader) => parseClient(reader, ADMIN_CONF)));

  const check = (from: NetworkNamespace, client: Client, etcd: EtcdMembers): ServiceHealth => {
    const { address, port } = client;
    const to = from.host.kernel.network.peek(address, from);
    if (!to && address === virtual?.address) return down({ kind: 'no-virtual-ip' });
    const isBalanced = hosts.some(
      ({ machine, role }) => role === 'balancer' && machine.netns === to,
    );
    const server = findServer(from, address, port, isBalanced ? BALANCER : API_SERVER);
    if (!('level' in server) && runs(server, BALANCER)) {
      return (
        checkFrozen(server, BALANCER) ?? deepen(checkBalancer(server, client, etcd), hosts, etcd)
      );
    }
    const outcome = checkApiServer(server, client, etcd);
    return isBalanced ? outcome : deepen(outcome, hosts, etcd);
  };

  /** The API isn't down if kubeadm's own kubeconfig would work from the same host. */
  const judge = (from: NetworkNamespace, client: Client, etcd: EtcdMembers): ServiceHealth => {
    const outcome = check(from, client, etcd);
    if (outcome.level !== 'down' || outcome.isClientFault || outcome.isElecting) return outcome;
    const to = from.host.kernel.network.peek(client.address, from);
    const target = hosts.find(({ machine }) => machine.netns === to);
    const admin = admins.map((read) => read()).find((one): one is Client => !('level' in one));
    if (!admin || check(from, admin, etcd).level !== 'up') return outcome;
    const hasServer = !target || target.role === 'balancer' || target.hasRun(API_SERVER);
    return hasServer
      ? { ...outcome, isClientFault: true }
      : clientFault({ kind: 'not-a-server', host: target.name });
  };

  return (etcd) => {
    if (!hosts.some((host) => host.hasRun(API_SERVER))) return undefined;
    for (const { netns, read } of clients) {
      const client = read();
      if (client !== NO_KUBECONFIG) return 'level' in client ? client : judge(netns, client, etcd);
    }
    return isEmpty ? undefined : NO_KUBECONFIG;
  };
}

export function parseClient(reader: FileReader, path = ADMIN_KUBECONFIG): Client | ServiceHealth {
  try {
    const config = restConfigOf(reader, path, '');
    if (typeof config === 'string') return NO_KUBECONFIG;
    const [, host, port = 443] = /^https:\/\/([^:/]+)(?::(\d+))?$/.exec(config.server) ?? [];
    if (host === undefined) return UNKNOWN;
    const address = resolveHostName(reader.files, host);
    if (address === undefined) return clientFault({ kind: 'unresolved-server' });
    return {
      ...config,
      address,
      port: Number(port),
      serverName: String(config.serverName ?? host),
    };
  } catch {
    // Valid YAML, but not shaped like a kubeconfig.
    return NO_KUBECONFIG;
  }
}

/** Without etcd, API servers fail their health checks and crash, but the cause stays the same. */
function deepen(
  outcome: ServiceHealth,
  hosts: readonly ObservedHost[],
  etcd: EtcdMembers,
): ServiceHealth {
  if (outcome.level !== 'down') return outcome;
  const nodes = hosts.filter((host) => host.hasRun(API_SERVER));
  if (nodes.some(({ machine }) => machine.isOn)) return etcd.checkQuorum() ?? outcome;
  return down({ kind: 'control-plane-off', nodes: nodes.length }, nodes[0]!.name);
}

function isDead(server: Process | ServiceHealth): server is ServiceHealth {
  return 'level' in server && server !== UNKNOWN;
}

function checkBalancer(
  { host, netns, parentPid }: Process,
  client: Client,
  etcd: EtcdMembers,
): ServiceHealth {
  // HAProxy's worker owns the listener, but its master has the view.
  const view = host.processes.get(parentPid)?.readView() as BalancerView | undefined;
  if (view?.kind !== 'haproxy') return UNKNOWN;
  const subject = `${host.name}/haproxy`;
  const backend = view.backendAt(client.port);
  if (!backend?.servers.length) return down({ kind: 'no-backends' }, subject);
  const { proxy, servers, usable } = backend;
  const found = (usable.length > 0 ? usable : servers).map(({ config }) =>
    findServer(netns, config.address, config.port, API_SERVER),
  );
  const connected = found.filter((server) => !('level' in server));
  const isRetried = proxy.options.has('redispatch') && proxy.retries > 0 && connected.length > 0;
  const outcome = combine(
    (isRetried ? connected : found).map((server) => checkApiServer(server, client, etcd)),
  );
  const port = outcome.obstacle?.kind === 'wrong-port' && outcome.obstacle.port;
  if (port && servers.every(({ config }) => config.port === port) && connected.length === 0)
    return down({ kind: 'backend-port', port }, subject);
  if (outcome.level === 'down') {
    // The loss of one server doesn't explain why the others fail too.
    if (outcome.isElecting || connected.length === found.length) return outcome;
    if (connected.length > 0)
      return combine(connected.map((server) => checkApiServer(server, client, etcd)));
    const hasLiveServer = servers.some(
      ({ config }) => !('level' in findServer(netns, config.address, config.port, API_SERVER)),
    );
    const hosts = usable.map(({ config }) => config.name);
    return hasLiveServer ? down({ kind: 'dead-backends', hosts }, subject) : outcome;
  }
  if (usable.length === 0) {
    const isUnchecked = servers.length === 1 && !servers[0]!.isUp;
    return down({ kind: isUnchecked ? 'health-checks' : 'none-in-rotation' }, subject);
  }
  const dead = found.find(isDead);
  if (!dead || isRetried) return outcome;
  const hosts = usable.filter((_, at) => isDead(found[at]!)).map(({ config }) => config.name);
  return { ...dead, level: 'partial', obstacle: { kind: 'dead-backends', hosts } };
}
