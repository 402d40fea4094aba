import { addressAt, type NetworkNamespace } from '../../cluster/kernel/index.ts';
import { BRIDGE } from './interfaces.ts';

export interface Route {
  readonly to: string;
  readonly via?: string;
  readonly device: string;
  readonly details?: string;
}

/**
 * The routes that describe how the lab delivers packets: each node forwards to its own pods. The
 * host network has no router, so the default route names no gateway.
 */
export function routesOf(netns: NetworkNamespace): Route[] {
  const { host } = netns;
  const own = netns.addresses[0]!;
  const local = connected(`${own.replace(/\d+$/, '0')}/24`, 'eth0', own);
  if (netns !== host.netns && host.podRange) {
    return [{ to: 'default', via: host.podRange.gateway, device: 'eth0' }, local];
  }
  const toPods = host.kernel.hosts.flatMap(({ addresses, podRange }): Route[] => {
    if (podRange === undefined) return [];
    const to = `${addressAt(podRange, 0)}/${podRange.prefixLength}`;
    if (podRange === host.podRange) return [connected(to, BRIDGE, podRange.gateway)];
    return [{ to, via: addresses[0]!, device: 'eth0' }];
  });
  const sorted = [local, ...toPods].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  return [{ to: 'default', device: 'eth0', details: 'scope link' }, ...sorted];
}

function connected(to: string, device: string, source: string): Route {
  return { to, device, details: `proto kernel scope link src ${source}` };
}

function sortKey({ to }: Route): string {
  return to.replace(/\d+/g, (part) => part.padStart(3, '0'));
}

/** Like `ip`, ends the line with a space, and omits the device if it was the filter. */
export function formatRoute({ details, device, to, via }: Route, hasDevice: boolean): string {
  const words = [to, via && `via ${via}`, hasDevice && `dev ${device}`, details];
  return `${words.filter(Boolean).join(' ')} \n`;
}
