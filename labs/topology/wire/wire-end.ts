import type { Connection, Destination, Process } from '../../cluster/kernel/index.ts';
import type { WireEnd } from './wire-shape.ts';

/** A process, as an onlooker calls it: a pod by its name, all else by its program. */
export function endOf({ argv, env, host, isolation, netns }: Process): WireEnd {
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

/** Who listens at an address; undefined where no program does. */
export function listenerAt(from: Process, { address, port }: Destination): Process | undefined {
  return from.kernel.network.find(address, from.netns)?.listeners.get(port)?.process;
}

/** Whoever would answer at an address: a program, or at least the machine that has it. */
export function ownerOf(from: Process, to: Destination): WireEnd {
  const listener = listenerAt(from, to);
  if (listener !== undefined) return endOf(listener);
  const owner = from.kernel.network.find(to.address, from.netns);
  return { ...(owner && { machine: owner.host.name }), who: to.address };
}

/** What a rule has made of an address. Errors: undefined where it is what was asked for */
export function detourOf(client: Connection, server: Connection): string | undefined {
  const { address, port } = client.remote;
  const { localAddress, localPort } = server;
  if (address.startsWith('127.') || (address === localAddress && port === localPort)) {
    return undefined;
  }
  return `DNAT from ${address}:${port} to ${localAddress}:${localPort}`;
}
