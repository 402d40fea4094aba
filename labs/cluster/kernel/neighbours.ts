import type { Network } from './network.ts';
import type { NetworkNamespace } from './network-namespace.ts';
import type { PacketRoute } from './packet-filter.ts';
import type { Random } from './random.ts';

const ARP: PacketRoute = { traits: { isArp: true } };

/**
 * ARP resolution for virtual IPs, which can move between hosts.
 *
 * Like Linux's neighbour table, each host caches which host last answered for an address. A
 * gratuitous ARP updates existing entries. A host without an entry broadcasts a request and caches
 * the first reply. So if two hosts hold the same IP, as in a keepalived split brain, each serves
 * the clients that heard from it last.
 *
 * Here an entry is refreshed as soon as its host is off, partitioned or has released the IP. Linux
 * would trust it for half a minute and then probe for a few seconds.
 *
 * Source: RFC 826; Linux net/ipv4/arp.c `arp_process` (a gratuitous ARP creates no new entry)
 */
export class Neighbours {
  readonly #network: Network;
  readonly #random: Random;
  /** The current holders of each address, oldest first. */
  readonly #holders = new Map<string, NetworkNamespace[]>();

  constructor(network: Network, random: Random) {
    this.#network = network;
    this.#random = random;
  }

  add(address: string, host: NetworkNamespace): void {
    const holders = this.#holders.get(address);
    if (holders === undefined) this.#holders.set(address, [host]);
    else holders.push(host);
  }

  remove(address: string, host: NetworkNamespace): void {
    const holders = this.#holders.get(address) ?? [];
    const at = holders.indexOf(host);
    if (at >= 0) holders.splice(at, 1);
  }

  /** Sends a gratuitous ARP, which updates the cache of every host that receives it. */
  announce(address: string, from: NetworkNamespace): void {
    for (const { netns: to } of this.#network.kernel.hosts) {
      if (to === from) continue;
      const update = (): void => {
        if (to.neighbours.has(address)) to.neighbours.set(address, from);
      };
      this.#network.transmit(from, to, update, 0, ARP);
    }
  }

  /** Resolves an address as seen by `from`. Returns undefined if no holder is reachable. */
  find(address: string, from: NetworkNamespace): NetworkNamespace | undefined {
    const holders = this.#holders.get(address);
    if (holders === undefined || holders.includes(from)) return holders && from;
    const known = from.neighbours.get(address);
    if (known !== undefined && holders.includes(known) && this.#isReachable(known, from))
      return known;
    const found = this.#ask(holders, from);
    if (found === undefined) from.neighbours.delete(address);
    else from.neighbours.set(address, found);
    return found;
  }

  /** Like `find`, but caches nothing. Without a cache entry, the oldest reachable holder wins. */
  peek(address: string, from: NetworkNamespace): NetworkNamespace | undefined {
    const holders = this.#holders.get(address) ?? [];
    return [from, from.neighbours.get(address), ...holders].find(
      (host) => host && holders.includes(host) && this.#isReachable(host, from),
    );
  }

  /** True if any host has ever held the address. */
  knows(address: string): boolean {
    return this.#holders.has(address);
  }

  /** Models an ARP request: the lowest-latency holder replies first, with ties broken at random. */
  #ask(holders: readonly NetworkNamespace[], from: NetworkNamespace): NetworkNamespace | undefined {
    const all = holders.filter((host) => this.#isReachable(host, from));
    const nearest = Math.min(...all.map((host) => this.#network.path(host, from).latencyUs));
    const first = all.filter((host) => this.#network.path(host, from).latencyUs === nearest);
    return first.length > 1 ? this.#random.pick(first) : first[0];
  }

  #isReachable(host: NetworkNamespace, from: NetworkNamespace): boolean {
    const { isCut } = this.#network.path(host, from, ARP);
    return host.isUp && !isCut && !this.#network.path(from, host, ARP).isCut;
  }
}
