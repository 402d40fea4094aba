import { isInRange } from './address-range.ts';
import type { Connection } from './connection.ts';
import { ARP_TIMEOUT_US, handshake, isLoopback, type DialError } from './handshake.ts';
import type { Host, PodRange } from './host.ts';
import type { Kernel } from './kernel.ts';
import { BRIDGE, LAN, LOOPBACK, type Link, type Netem } from './link.ts';
import { Neighbours } from './neighbours.ts';
import type { NetworkNamespace } from './network-namespace.ts';
import type { Destination, PacketRoute, PacketTraits, Ports } from './packet-filter.ts';
import type { Process } from './process.ts';
import { SECOND } from './time.ts';
import type { SynStep, Tap } from './tap.ts';
import { after, select, sleep, type Task } from './wait.ts';
import { currentCause } from './cause.ts';

/** Linux gives up on an unanswered SYN after about two minutes (`tcp_syn_retries`). */
const SYN_GIVES_UP_US = 127 * SECOND;

/**
 * A flat network in which every host and pod can reach every other, unless a link is cut. Pod
 * traffic uses the links between the pods' hosts.
 *
 * Connecting to a dead process is refused immediately, because its host's kernel replies. A host
 * that is powered off or partitioned sends no reply, so the caller waits for its timeout. Most
 * failure exercises depend on that difference.
 *
 * Packets always take some time to arrive and are never duplicated.
 *
 * Not modelled here: routing tables, bandwidth and name resolution (hosts use `/etc/hosts`).
 */
export class Network {
  readonly kernel: Kernel;
  readonly #owners = new Map<string, NetworkNamespace>();
  /**
   * `#baselines` holds each healthy link that differs from `defaultLink`. `#links` holds the
   * temporary overrides made by `setLink`.
   */
  readonly #baselines = new Map<string, Link>();
  readonly #links = new Map<string, Link>();
  readonly #random;
  readonly #neighbours: Neighbours;
  /** The link between any two hosts that have no specific one. */
  defaultLink: Link = LAN;
  /** Read-only observers of all traffic. */
  readonly taps: Tap[] = [];

  constructor(kernel: Kernel) {
    this.kernel = kernel;
    this.#random = kernel.random.fork('network');
    this.#neighbours = new Neighbours(this, kernel.random.fork('neighbours'));
  }

  attach(netns: NetworkNamespace): void {
    for (const address of netns.addresses) this.#owners.set(address, netns);
  }

  detach(netns: NetworkNamespace): void {
    for (const address of netns.addresses) {
      if (this.#owners.get(address) === netns) this.#owners.delete(address);
    }
  }

  /** Returns the namespace that `from` reaches at an IP address, if any. */
  find(address: string, from: NetworkNamespace): NetworkNamespace | undefined {
    if (isLoopback(address)) return from;
    return this.#owners.get(address) ?? this.#neighbours.find(address, from);
  }

  /** Like `find`, for observers: it leaves the ARP cache alone and draws no random number. */
  peek(address: string, from: NetworkNamespace): NetworkNamespace | undefined {
    if (isLoopback(address)) return from;
    return this.#owners.get(address) ?? this.#neighbours.peek(address, from);
  }

  /** Assigns a pod CIDR to a host, replacing any previous one. */
  setPodRange(host: Host, range: PodRange): void {
    if (host.podRange) this.#owners.delete(host.podRange.gateway);
    host.podRange = range;
    this.#owners.set(range.gateway, host.netns);
  }

  /** The host whose pod CIDR contains the address, even if no pod has it. */
  routerTo(address: string): Host | undefined {
    return this.kernel.hosts.find(({ podRange }) => podRange && isInRange(address, podRange));
  }

  /** Records that a namespace has taken or released a virtual IP. */
  moveAddress(address: string, netns: NetworkNamespace, isTaken: boolean): void {
    if (isTaken) this.#neighbours.add(address, netns);
    else this.#neighbours.remove(address, netns);
  }

  /** Sends a gratuitous ARP for the address. */
  announce(address: string, netns: NetworkNamespace): void {
    this.#neighbours.announce(address, netns);
  }

  /** The effective link between two hosts, including netem and packet filters. */
  link(from: Host, to: Host): Link {
    return this.path(from.netns, to.netns);
  }

  /** The effective link for a packet between two namespaces, optionally forwarded by `via`. */
  path(from: NetworkNamespace, to: NetworkNamespace, passage: PacketRoute = {}): Link {
    const { ports, via } = passage;
    if (from === to && via === undefined) return LOOPBACK;
    const way = this.#route(from, to, via);
    if (from.filter.isOpen && to.filter.isOpen) return way;
    const traits = this.#traitsOf(passage);
    return traits?.isArp ? way : throughFilters(way, from, to, ports, traits);
  }

  /** Before generation 6, filters take all but TCP for a new packet to the host's own address. */
  #traitsOf({ traits }: PacketRoute): PacketTraits | undefined {
    return traits && this.kernel.settings.hasExactFirewall ? traits : undefined;
  }

  #route(from: NetworkNamespace, to: NetworkNamespace, via: PacketRoute['via']): Link {
    return via
      ? joinLinks(this.#hostLink(from.host, via.host), this.#hostLink(via.host, to.host))
      : this.#hostLink(from.host, to.host);
  }

  /** Adds a packet to the counters of the filters that it reaches. */
  #count(from: NetworkNamespace, to: NetworkNamespace, passage: PacketRoute): void {
    const { ports, via } = passage;
    const traits = this.#traitsOf(passage);
    if (traits?.isArp) return;
    const { filter } = from;
    if (!filter.isOpen && filter.count('OUTPUT', from, to, ports, traits) === 'DROP') return;
    if (to.filter.isOpen || this.#route(from, to, via).isCut) return;
    to.filter.count('INPUT', from, to, ports, traits);
  }

  /** Traffic within a host uses its bridge. All other traffic uses the link between the hosts. */
  #hostLink(from: Host, to: Host): Link {
    if (from === to) return BRIDGE;
    const cable = this.#cable(from, to);
    return from.netem === undefined ? cable : applyNetem(cable, from.netem);
  }

  /** Sets the baseline (healthy) link in one direction. */
  setBaselineLink(from: Host, to: Host, link: Link): void {
    this.#baselines.set(keyOf(from, to), link);
  }

  /** Overrides a link's properties in one direction until `restoreLink` is called. */
  setLink(from: Host, to: Host, change: Partial<Link>): void {
    this.#links.set(keyOf(from, to), { ...this.#cable(from, to), ...change });
    const what = Object.entries(change)
      .map(([key, value]) => `${key}=${String(value)}`)
      .join(' ');
    this.#noteLink(from, to, what);
  }

  /** Restores one direction of a link to its baseline. */
  restoreLink(from: Host, to: Host): void {
    this.#links.delete(keyOf(from, to));
    this.#noteLink(from, to, 'mended');
  }

  /** Lists links that differ from their baseline, whether by override, netem or packet filter. */
  changedLinks(): { readonly from: Host; readonly to: Host; readonly link: Link }[] {
    const { hosts } = this.kernel;
    if (
      this.#links.size === 0 &&
      hosts.every(({ netem, netns }) => netns.filter.isOpen && !netem)
    ) {
      return [];
    }
    return hosts.flatMap((from) =>
      hosts.flatMap((to) => {
        const link = this.link(from, to);
        return from === to || link === this.baselineLink(from, to) ? [] : [{ from, to, link }];
      }),
    );
  }

  /** The baseline (healthy) link in one direction. */
  baselineLink(from: Host, to: Host): Link {
    return this.#baselines.get(keyOf(from, to)) ?? this.defaultLink;
  }

  #cable(from: Host, to: Host): Link {
    if (this.#links.size === 0 && this.#baselines.size === 0) return this.defaultLink;
    return this.#links.get(keyOf(from, to)) ?? this.baselineLink(from, to);
  }

  #noteLink({ name: from }: Host, { name: to }: Host, what: string): void {
    const { nowUs, trace } = this.kernel;
    trace.add({ atUs: nowUs, kind: 'link', from, to, what });
  }

  /**
   * Sends one packet and calls `arrive` on delivery. Delivery is always after `notBeforeUs`, which
   * keeps a stream in order.
   *
   * @returns The virtual arrival time, or undefined if the packet was dropped.
   */
  transmit(
    from: NetworkNamespace,
    to: NetworkNamespace,
    arrive: () => void,
    notBeforeUs = 0,
    passage: PacketRoute = {},
  ): number | undefined {
    const link = this.path(from, to, passage);
    if (passage.via?.isUp === false) return undefined;
    if (link !== LOOPBACK && from.isUp) this.#count(from, to, passage);
    if (link.isCut || !from.isUp || !to.isUp || this.#random.chance(link.loss)) return undefined;
    const { nowUs } = this.kernel;
    const jitterUs = link.jitterUs > 0 ? this.#random.int(0, link.jitterUs + 1) : 0;
    const atUs = Math.max(nowUs + link.latencyUs + jitterUs, notBeforeUs + 1);
    const { bootCount } = to.host;
    this.kernel.after(atUs - nowUs, () => {
      if (to.isUp && to.host.bootCount === bootCount) arrive();
    });
    return atUs;
  }

  /** Adds a message to the trace. An undefined `arrivesAtUs` means it was dropped. */
  noteSent(
    { host: { name: from } }: NetworkNamespace,
    { host: { name: to } }: NetworkNamespace,
    what: string,
    arrivesAtUs: number | undefined,
  ): void {
    const { nowUs: atUs, trace } = this.kernel;
    if (arrivesAtUs === undefined) trace.add({ atUs, kind: 'drop', from, to, what });
    else trace.add({ atUs, kind: 'send', from, to, what, arrivesAtUs });
  }

  /**
   * Opens a TCP connection to `address:port`.
   *
   * @returns The connection, or ECONNREFUSED if the host is up but nothing listens, ETIMEDOUT if
   * there is no reply, or EHOSTUNREACH after three seconds if the address is unassigned.
   */
  *dial(
    process: Process,
    address: string,
    port: number,
    timeoutUs = SYN_GIVES_UP_US,
  ): Task<Connection | DialError> {
    const { netns } = process;
    // Linux connects the wildcard address to the loopback interface.
    const wanted = { address: address === '0.0.0.0' ? '127.0.0.1' : address, port };
    const to = netns.host.netns.filter.translate(wanted, netns);
    for (const tap of this.taps) tap.dialling(process, wanted, to);
    if (to !== wanted) this.noteStep(process, wanted, { kind: 'translated', at: netns, to });
    const { host, kernel, nowUs: startUs } = process;
    kernel.changes?.noteDial(process, address, port);
    const isCaused = currentCause() !== undefined;
    const result = yield* this.#reach(process, wanted, to, timeoutUs);
    const error = typeof result === 'string' ? result : undefined;
    if (isCaused) kernel.journal?.add(host, 'dial', `${address}:${port}`, { startUs, error });
    for (const tap of this.taps) tap.dialled(process, wanted, result);
    return result;
  }

  noteStep(process: Process, wanted: Destination, step: SynStep): void {
    for (const tap of this.taps) tap.stepped?.(process, wanted, step);
  }

  *#reach(
    process: Process,
    wanted: Destination,
    to: Destination,
    timeoutUs: number,
  ): Task<Connection | DialError> {
    if (!this.#isKnown(to.address)) {
      this.noteStep(process, wanted, { kind: 'unassigned', to, isLost: false });
      yield* sleep(Math.min(ARP_TIMEOUT_US, timeoutUs));
      return timeoutUs < ARP_TIMEOUT_US ? 'ETIMEDOUT' : 'EHOSTUNREACH';
    }
    const answer = handshake(this, process, wanted, to);
    const first = yield* select({ answer, timeout: after(timeoutUs) });
    return first.which === 'answer' ? first.value : 'ETIMEDOUT';
  }

  #isKnown(address: string): boolean {
    return (
      isLoopback(address) ||
      this.#owners.has(address) ||
      this.#neighbours.knows(address) ||
      this.routerTo(address) !== undefined
    );
  }
}

function keyOf({ name: from }: Host, { name: to }: Host): string {
  return `${from}>${to}`;
}

function applyNetem(cable: Link, netem: Netem): Link {
  const { delayUs, jitterUs, loss } = netem;
  const leastUs = Math.max(0, delayUs - jitterUs);
  return {
    latencyUs: cable.latencyUs + leastUs,
    jitterUs: cable.jitterUs + delayUs + jitterUs - leastUs,
    loss: 1 - (1 - cable.loss) * (1 - loss),
    isCut: cable.isCut,
  };
}

/** Combines two consecutive hops into one link. */
function joinLinks(one: Link, two: Link): Link {
  return {
    latencyUs: one.latencyUs + two.latencyUs,
    jitterUs: one.jitterUs + two.jitterUs,
    loss: 1 - (1 - one.loss) * (1 - two.loss),
    isCut: one.isCut || two.isCut,
  };
}

/** Marks the link as cut if either end's packet filter drops the packet. */
function throughFilters(
  cable: Link,
  from: NetworkNamespace,
  to: NetworkNamespace,
  ports: Ports | undefined,
  traits: PacketTraits | undefined,
): Link {
  const verdicts = [
    from.filter.evaluate('OUTPUT', from, to, ports, traits),
    to.filter.evaluate('INPUT', from, to, ports, traits),
  ];
  return verdicts.includes('DROP') ? { ...cable, isCut: true } : cable;
}
