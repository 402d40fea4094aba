import { isInRange, type AddressRange } from './address-range.ts';
import type { NetworkNamespace } from './network-namespace.ts';

export type Chain = 'INPUT' | 'OUTPUT';
export type Verdict = 'ACCEPT' | 'DROP';

/** A TCP packet's ports, where known. */
export interface Ports {
  readonly source?: number;
  readonly destination?: number;
}

/** What a filter needs to know about a packet that isn't TCP. */
export interface PacketTraits {
  /** The multicast address that the packet was sent to. */
  readonly group?: string;
  /** The conntrack state of a reply, or of an ICMP error. */
  readonly state?: 'ESTABLISHED' | 'RELATED';
  /** ARP isn't IP, so iptables never sees it. */
  readonly isArp?: true;
}

/** A packet's routing details, other than its source and destination. */
export interface PacketRoute {
  /** The node that forwards the packet, if that is neither the sender's nor the receiver's. */
  readonly via?: NetworkNamespace | undefined;
  readonly ports?: Ports;
  readonly traits?: PacketTraits;
}

/** An iptables rule. An omitted `source` or `destination` matches any address. */
export interface FilterRule {
  readonly source?: AddressRange;
  readonly destination?: AddressRange;
  /** If set, the rule matches only TCP packets. Any ports given here must match too. */
  readonly tcp?: Ports;
  /** `-m conntrack --ctstate` or `-m state --state`. */
  readonly connection?: {
    readonly match: 'conntrack' | 'state';
    readonly states: readonly string[];
  };
  readonly comment?: string;
  readonly verdict: Verdict;
}

/** The traffic that a rule or a chain's policy has decided. */
export interface Counter {
  packets: number;
  bytes: number;
}

export interface Destination {
  readonly address: string;
  readonly port: number;
  /** Defaults to TCP. */
  readonly protocol?: 'TCP' | 'UDP';
  /** Set if a rule dropped the packet, so there will be no reply. */
  readonly isDropped?: true;
  /** For observers: set if one of kube-proxy's rules chose this destination. */
  readonly service?: ServiceMatch;
}

export interface ServiceMatch {
  readonly namespace: string;
  readonly name: string;
  /** The Service's own port, also for a packet to its node port. */
  readonly port: number;
  /** 'only-remote': a `Local` traffic policy ruled out the endpoints, which are on other nodes. */
  readonly endpoints: 'some' | 'none' | 'only-remote';
}

/**
 * A DNAT rule. It runs once per new connection, and its result applies for the connection's
 * lifetime. Returns the new destination, or undefined if the rule doesn't match.
 */
export interface DnatRule {
  (to: Destination, from: NetworkNamespace): Destination | undefined;
  /** The program that installed the rule. The rule stays in place after that program exits. */
  readonly owner?: string;
  /** The rule's lines in `iptables-save` output. */
  list?(table: 'nat' | 'filter'): readonly string[];
}

/**
 * A host's packet filter. In the INPUT and OUTPUT chains, the first matching rule wins, and the
 * chain's policy applies otherwise.
 *
 * Rules match on addresses, TCP ports and the connection state. There's no conntrack table: the
 * sender says whether a packet is a reply. Loopback traffic is never filtered.
 */
export class PacketFilter {
  readonly rules: Readonly<Record<Chain, FilterRule[]>> = { INPUT: [], OUTPUT: [] };
  readonly policies: Record<Chain, Verdict> = { INPUT: 'ACCEPT', OUTPUT: 'ACCEPT' };

  /** Keyed by rule, or by chain for its policy. A missing counter is zero. */
  readonly counters = new Map<FilterRule | Chain, Counter>();

  /**
   * DNAT rules, where the first match wins. They apply to new connections from the host, from its
   * pods, and from outside to one of its addresses.
   */
  readonly translations = new Set<DnatRule>();

  /** Returns the destination after DNAT. */
  translate(to: Destination, from: NetworkNamespace): Destination {
    for (const translation of this.translations) {
      const other = translation(to, from);
      if (other !== undefined) return other;
    }
    return to;
  }

  /** True if the filter has no rules and accepts everything. */
  get isOpen(): boolean {
    const { policies, rules } = this;
    const areEmpty = rules.INPUT.length === 0 && rules.OUTPUT.length === 0;
    return areEmpty && policies.INPUT === 'ACCEPT' && policies.OUTPUT === 'ACCEPT';
  }

  /** Returns a chain's verdict for a packet. Omit `ports` if it isn't TCP. */
  evaluate(
    chain: Chain,
    from: NetworkNamespace,
    to: NetworkNamespace,
    ports?: Ports,
    traits?: PacketTraits,
  ): Verdict {
    return this.match(chain, from, to, ports, traits)?.verdict ?? this.policies[chain];
  }

  /** Like `evaluate`, but for a packet that is really sent, so it's counted. */
  count(
    chain: Chain,
    from: NetworkNamespace,
    to: NetworkNamespace,
    ports?: Ports,
    traits?: PacketTraits,
  ): Verdict {
    const rule = this.match(chain, from, to, ports, traits);
    const { packets = 0, bytes = 0 } = this.counters.get(rule ?? chain) ?? {};
    // Messages have no size, so use that of a ping, a SYN or TCP's headers.
    const size = ports === undefined ? 84 : ports.source === undefined ? 60 : 52;
    this.counters.set(rule ?? chain, { packets: packets + 1, bytes: bytes + size });
    return rule?.verdict ?? this.policies[chain];
  }

  /** The first rule that matches a packet, if any. */
  match(
    chain: Chain,
    from: NetworkNamespace,
    to: NetworkNamespace,
    ports: Ports | undefined,
    traits?: PacketTraits,
  ): FilterRule | undefined {
    // Callers omit the source port only for a SYN, so a packet that has one is ESTABLISHED.
    const state = traits?.state ?? (ports?.source === undefined ? 'NEW' : 'ESTABLISHED');
    const group = traits?.group;
    return this.rules[chain].find(
      ({ source, destination, tcp, connection }) =>
        isIn(source, from) &&
        (group && destination ? isInRange(group, destination) : isIn(destination, to)) &&
        hasPorts(tcp, ports) &&
        (connection?.states.includes(state) ?? true),
    );
  }

  /** Removes the rules whose source or destination is exactly one of `other`'s IP addresses. */
  forget(other: NetworkNamespace): void {
    const isAbout = (range: AddressRange | undefined): boolean =>
      range?.prefixLength === 32 && other.holds(range.address);
    for (const list of Object.values(this.rules)) {
      const kept = list.filter(
        ({ source, destination }) => !isAbout(source) && !isAbout(destination),
      );
      list.splice(0, list.length, ...kept);
    }
  }

  /** Removes all filter and DNAT rules, and resets the policies to ACCEPT. */
  clear(): void {
    this.translations.clear();
    this.counters.clear();
    for (const chain of ['INPUT', 'OUTPUT'] as const) {
      this.rules[chain].length = 0;
      this.policies[chain] = 'ACCEPT';
    }
  }
}

function isIn(range: AddressRange | undefined, netns: NetworkNamespace): boolean {
  if (range === undefined) return true;
  return [...netns.addresses, ...netns.movableAddresses.keys()].some((address) =>
    isInRange(address, range),
  );
}

function hasPorts(wanted: Ports | undefined, ports: Ports | undefined): boolean {
  if (wanted === undefined) return true;
  const { destination = ports?.destination, source = ports?.source } = wanted;
  return ports !== undefined && source === ports.source && destination === ports.destination;
}
