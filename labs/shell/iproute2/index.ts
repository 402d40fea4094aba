/**
 * `ip` shows a host's addresses, routes and ARP neighbours, and `tc` adds network delay or loss.
 * `ss` lists sockets, and is installed with the Kubernetes programs.
 *
 * A host has `lo` and `eth0`, with one primary address on `eth0`. An address added by keepalived or
 * by hand is listed after it, and lasts until it's removed or the host loses power.
 *
 * Not modelled: `ip` commands other than `address`, `link show`, `route show` and `neighbour show`;
 * IPv6; interfaces going down; and any qdisc other than `netem` at the root of eth0. The neighbour
 * table lists only virtual IPs and the peers of open connections.
 *
 * Source: iproute2 6.1 on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { ip } from './ip.ts';
import { tc } from './tc.ts';

export const iproutePrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/sbin/ip', ip],
  ['/usr/bin/ip', ip],
  ['/usr/sbin/tc', tc],
]);
