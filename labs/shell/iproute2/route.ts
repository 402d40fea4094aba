import { addressAt, type NetworkNamespace } from '../../cluster/kernel/index.ts';
import { BRIDGE } from './interfaces.ts';

export interface Route {
  readonly to: string;
  readonly via?: string;
  readonly device: string;
  readonly details?: string;
}

/**
 * Builds a routing table that matches how the lab delivers packets, with each node forwarding to
 * its own pods. The host network has no router, so the default route has no gateway.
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

/**
 * Formats a route with a trailing space, as `ip` does. `hasDevice` is false when the user filtered
 * by device, in which case the device isn't printed.
 */
export function formatRoute({ details, device, to, via }: Route, hasDevice: boolean): string {
  const words = [to, via && `via ${via}`, hasDevice && `dev ${device}`, details];
  return `${words.filter(Boolean).join(' ')} \n`;
}
