import { isSame } from '../api/index.ts';
import { isInRange, type AddressRange, type Random, type DnatRule } from '../kernel/index.ts';
import { formatFilter, formatNat } from './chains.ts';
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
  nowUs(): number;
}

export interface ProxyTranslation extends DnatRule {
  readonly rules: readonly ServiceRule[];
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
    if (!rule) return undefined;
    if (rule.backends.length === 0) return { address: nodeState.addresses[0]!, port: REFUSED_PORT };
    const isFromPod =
      nodeState.clusterRange !== undefined && isInRange(client, nodeState.clusterRange);
    const isLocal =
      address === rule.address
        ? rule.isInternalLocal
        : rule.isExternalLocal && !isFromNode && !isFromPod;
    const backends = isLocal ? rule.localBackends : rule.backends;
    return backends.length > 0
      ? choose(rule, backends, client, nodeState)
      : { ...to, isDropped: true };
  };
  return Object.assign(translate, {
    owner: 'kube-proxy',
    rules,
    list: (table: 'nat' | 'filter') =>
      table === 'nat' ? formatNat(rules, nodeState.clusterRange) : formatFilter(rules),
  });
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
