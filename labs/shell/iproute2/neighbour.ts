import type { NetworkNamespace } from '../../cluster/kernel/index.ts';
import { BRIDGE, hardwareAddress } from './interfaces.ts';

export interface Neighbour {
  readonly address: string;
  readonly hardware: string;
  readonly device: string;
  /** True if there is an open connection to this neighbour. */
  readonly isReachable: boolean;
}

/** The ARP table: peers of open connections, and cached entries for virtual IPs. */
export function neighboursOf(netns: NetworkNamespace): Neighbour[] {
  const known = new Map<string, NetworkNamespace>();
  for (const { remote } of netns.connections) {
    if (remote.netns === netns) continue;
    const next = nextHop(netns, remote.netns);
    known.set(next === remote.netns ? remote.address : next.addresses[0]!, next);
  }
  const connected = new Set(known.keys());
  for (const [address, at] of netns.neighbours) known.set(address, at);
  return [...known].map(([address, at]) => {
    const device = at.host === netns.host ? BRIDGE : 'eth0';
    const isReachable = connected.has(address);
    return { address, device, hardware: hardwareAddress(at), isReachable };
  });
}

/**
 * A pod on another node is reached through that node. Anything on this host is reached directly.
 */
function nextHop({ host }: NetworkNamespace, to: NetworkNamespace): NetworkNamespace {
  return to.host === host ? to : to.host.netns;
}

/** Example: `10.0.0.100 dev eth0 lladdr 02:00:0a:00:00:0b STALE ` */
export function formatNeighbour(
  { address, device, hardware, isReachable }: Neighbour,
  { isBrief, hasDevice }: { readonly isBrief: boolean; readonly hasDevice: boolean },
): string {
  if (isBrief) return `${address.padEnd(39)} ${device.padEnd(16)} ${hardware}\n`;
  const where = hasDevice ? ` dev ${device}` : '';
  return `${address}${where} lladdr ${hardware} ${isReachable ? 'REACHABLE' : 'STALE'} \n`;
}
