import type { Connection, Destination, Process } from '../../cluster/kernel/index.ts';
import type { RequestPeer } from './request-shape.ts';

/** Labels a process with its pod's name, or with its program's name on the host network. */
export function requestPeerOf({ argv, env, host, isolation, netns }: Process): RequestPeer {
  const machine = host.name;
  const pod = env['HOSTNAME'];
  if (isolation !== undefined && netns !== host.netns && pod !== undefined) {
    return { machine, who: `pod ${pod}` };
  }
  const [program = ''] = (argv[0] ?? '').replace(/^-/, '').split(/[: ]/);
  const script = /(^|\/)node$/.test(program)
    ? argv.find((arg) => /\.m?[jt]s$/.test(arg))
    : undefined;
  return { machine, who: (script ?? program).replace(/^.*\//, '') };
}

/** The process that listens on an address and port, if any. */
export function listenerAt(from: Process, { address, port }: Destination): Process | undefined {
  return from.kernel.network.find(address, from.netns)?.listeners.get(port)?.process;
}

/** Labels a destination with its listening process, or else with the host that has the IP. */
export function ownerOf(from: Process, to: Destination): RequestPeer {
  const listener = listenerAt(from, to);
  if (listener !== undefined) return requestPeerOf(listener);
  const owner = from.kernel.network.find(to.address, from.netns);
  return { ...(owner && { machine: owner.host.name }), who: to.address };
}

/** Describes a connection's DNAT, or returns undefined if its destination wasn't rewritten. */
export function describeDnat(client: Connection, server: Connection): string | undefined {
  const { address, port } = client.remote;
  const { localAddress, localPort } = server;
  if (address.startsWith('127.') || (address === localAddress && port === localPort)) {
    return undefined;
  }
  return `DNAT from ${address}:${port} to ${localAddress}:${localPort}`;
}
