import { isSame } from '../api/index.ts';
import { currentCause, findLoadedModule, isInRange } from '../kernel/index.ts';
import type {
  AddressRange,
  Destination,
  DnatRule,
  Process,
  Random,
  ServiceMatch,
} from '../kernel/index.ts';
import type { Backend, ServiceRule } from './rules.ts';

/** A Service without endpoints is redirected to this closed port, so the connection is refused. */
const REFUSED_PORT = 0;

/** Session affinity: the backend that a client last used, and when. */
export interface AffinityEntry {
  readonly backend: Backend;
  readonly atUs: number;
}

/** The node's state that the rules depend on. */
export interface NodeState {
  /** The cluster's pod CIDR. */
  readonly clusterRange: AddressRange | undefined;
  /** False if NodePorts are closed on 127.0.0.1. */
  readonly hasLocalhostNodePorts?: boolean;
  readonly addresses: readonly string[];
  readonly random: Random;
  /**
   * Session affinity entries, keyed by rule and client IP. They're kept outside the rules, which
   * are replaced whenever endpoints change.
   */
  readonly sticky: Map<string, AffinityEntry>;
  /** The kube-proxy that writes the rules. */
  readonly writer?: Process;
  nowUs(): number;
}

export interface ProxyTranslation extends DnatRule {
  readonly rules: readonly ServiceRule[];
  readonly clusterRange: AddressRange | undefined;
  readonly writer: Process | undefined;
  readonly writtenUs: number;
}

/** What the rules did with the first packet of a connection that a command caused. */
export interface PacketNote {
  readonly translation: ProxyTranslation;
  readonly client: string;
  readonly to: Destination;
  /** These are missing if no rule matched. */
  readonly rule?: ServiceRule;
  readonly backends?: readonly Backend[];
  readonly reached?: Destination;
}

declare module '../kernel/journal.ts' {
  interface Journal {
    notePacket(writer: Process, note: PacketNote): void;
  }
}

/**
 * Builds the kernel's NAT translation, which picks a random backend for each connection. It stays
 * in effect, unchanged, if kube-proxy stops.
 *
 * Source: pkg/proxy/iptables/proxier.go `syncProxyRules`
 */
export function translationOf(
  rules: readonly ServiceRule[],
  nodeState: NodeState,
): ProxyTranslation {
  const { writer } = nodeState;
  const journal = writer?.kernel.journal;
  const byAddress = new Map<string, ServiceRule>();
  const byPort = new Map<string, ServiceRule>();
  for (const rule of rules) {
    const { address, externalIPs, nodePort, port, protocol } = rule;
    for (const one of [address, ...externalIPs]) byAddress.set(`${protocol} ${one}:${port}`, rule);
    if (nodePort) byPort.set(`${protocol} ${nodePort}`, rule);
  }
  const translate: DnatRule = (to, from) => {
    const { address, port, protocol = 'TCP' } = to;
    const client = from.addresses[0]!;
    const isFromNode = nodeState.addresses.includes(client);
    const isOwn = address.startsWith('127.')
      ? isFromNode && nodeState.hasLocalhostNodePorts !== false
      : nodeState.addresses.includes(address);
    const rule =
      byAddress.get(`${protocol} ${address}:${port}`) ??
      (isOwn ? byPort.get(`${protocol} ${port}`) : undefined);
    const match = rule && follow(rule, to, client, nodeState);
    if (currentCause()) journal?.notePacket(writer!, { translation, client, to, ...match });
    return match && { ...match.reached, service: describeMatch(match.rule, match.backends) };
  };
  const translation: ProxyTranslation = Object.assign(translate, {
    writer,
    writtenUs: nodeState.nowUs(),
    owner: 'kube-proxy',
    rules,
    clusterRange: nodeState.clusterRange,
    // The iptables programs load this module when they start.
    list: (table: 'nat' | 'filter') =>
      findLoadedModule('proxy-chains')!.formatTable(translation, table),
  });
  return translation;
}

/** Follows a matching rule to a backend, a refusal or a dropped packet. */
function follow(rule: ServiceRule, to: Destination, client: string, nodeState: NodeState) {
  const { addresses, clusterRange } = nodeState;
  const isFromPod = clusterRange !== undefined && isInRange(client, clusterRange);
  const isLocal =
    to.address === rule.address
      ? rule.isInternalLocal
      : rule.isExternalLocal && !addresses.includes(client) && !isFromPod;
  const backends = isLocal ? rule.localBackends : rule.backends;
  let reached: Destination = { ...to, isDropped: true };
  if (rule.backends.length === 0) reached = { address: addresses[0]!, port: REFUSED_PORT };
  else if (backends.length > 0) reached = choose(rule, backends, client, nodeState);
  return { rule, backends, reached };
}

function describeMatch(rule: ServiceRule, usable: readonly Backend[]): ServiceMatch {
  const [namespace = '', name = ''] = rule.name.split(/[/:]/);
  const others = rule.backends.length > 0 ? 'only-remote' : 'none';
  return { namespace, name, port: rule.port, endpoints: usable.length > 0 ? 'some' : others };
}

function choose(
  rule: ServiceRule,
  backends: readonly Backend[],
  client: string,
  nodeState: NodeState,
): Backend {
  const key = `${rule.name} ${client}`;
  const affinityUs = (rule.affinitySeconds ?? 0) * 1_000_000;
  const before = affinityUs > 0 ? nodeState.sticky.get(key) : undefined;
  const isFresh = before && nodeState.nowUs() - before.atUs < affinityUs;
  const kept = isFresh ? backends.find((backend) => isSame(backend, before.backend)) : undefined;
  const backend = kept ?? nodeState.random.pick(backends);
  if (affinityUs > 0) nodeState.sticky.set(key, { backend, atUs: nodeState.nowUs() });
  return backend;
}
