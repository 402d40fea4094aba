import { SECOND, type NetworkNamespace, type Process } from '../../cluster/kernel/index.ts';
import type { ServerName } from '../account/obstacle-shape.ts';
import type { ServiceHealth } from './health-shape.ts';
import { down, UNKNOWN } from './outcome.ts';

const CLIENT_PORT = 32_768;
/** Beyond these, a request's fate depends on luck and on the client's timeout. */
const LOSS_MAX = 0.3;
const ROUND_TRIP_MAX_US = 2 * SECOND;

export function checkPower({ host }: NetworkNamespace): ServiceHealth | undefined {
  return host.isOn ? undefined : down({ kind: 'powered-off', host: host.name }, host.name);
}

/**
 * Checks the packets of a TCP connection, in both directions.
 *
 * @param source The client's port, if the connection is already established.
 */
export function checkPath(
  from: NetworkNamespace,
  to: NetworkNamespace,
  port: number,
  source?: number,
): ServiceHealth | undefined {
  const { network } = from.host.kernel;
  const there = network.path(from, to, {
    ports: source ? { source, destination: port } : { destination: port },
  });
  const back = network.path(to, from, {
    ports: { source: port, destination: source ?? CLIENT_PORT },
  });
  const loss = Math.max(there.loss, back.loss);
  if (!there.isCut && !back.isCut && loss < 1) {
    const isPoor = loss > LOSS_MAX || there.latencyUs + back.latencyUs > ROUND_TRIP_MAX_US;
    return isPoor ? UNKNOWN : undefined;
  }
  const ends = { from: from.host.name, host: to.host.name };
  const isCut = loss === 1 || isPartitioned(from, to);
  return down(
    isCut ? { kind: 'partitioned', ...ends } : { kind: 'firewall', port, ...ends },
    ends.host,
  );
}

/** Whether traffic is dropped whatever its port. */
function isPartitioned(one: NetworkNamespace, other: NetworkNamespace): boolean {
  const { network } = one.host.kernel;
  return network.path(one, other).isCut || network.path(other, one).isCut;
}

/** Returns the process that a new connection would reach, which may be frozen. */
export function findServer(
  from: NetworkNamespace,
  address: string,
  port: number,
  server: ServerName,
): Process | ServiceHealth {
  const to = from.host.kernel.network.peek(address, from);
  if (!to) return down({ kind: 'unused-address', address });
  const failure = checkPower(to) ?? checkPath(from, to, port);
  if (failure && failure !== UNKNOWN) return failure;
  const listener = to.listeners.get(port);
  if (listener?.isBoundTo(address)) return failure ?? listener.process;
  const isElsewhere = [...to.listeners.values()].some(({ process }) => runs(process, server));
  if (!isElsewhere) return serverDown('not-running', server, to);
  const host = to.host.name;
  return down({ kind: 'wrong-port', server, host, port }, `${host}/${server}`);
}

export function runs({ argv }: Process, server: ServerName): boolean {
  return argv[0]?.endsWith(server) === true;
}

export function checkFrozen(
  { netns, state }: Process,
  server: ServerName,
): ServiceHealth | undefined {
  return state === 'stopped' ? serverDown('frozen', server, netns) : undefined;
}

export function serverDown(
  kind: 'not-running' | 'frozen',
  server: ServerName,
  { host: { name: host } }: NetworkNamespace,
): ServiceHealth {
  return down({ kind, server, host }, `${host}/${server}`);
}
