import type { ServiceState } from '../../../labs/host/protocol/protocol.ts';

export interface RuleDrift {
  /** The addresses that the node's rules currently forward to. */
  readonly targets: readonly string[];
  /** Targets that kube-proxy would remove. */
  readonly stale: readonly string[];
  /** Targets that kube-proxy would add. */
  readonly missing: readonly string[];
  /** 'missing' means that the node has no rule for the Service at all. */
  readonly problem: 'stale' | 'missing' | undefined;
}

/** How a node's iptables rules differ from what a working kube-proxy would write. */
export function compareRules({ expectedRules, rules }: ServiceState, node: string): RuleDrift {
  const targets = rules[node] ?? [];
  const expected = expectedRules[node];
  if (!expected) return { targets, stale: [], missing: [], problem: undefined };
  const [present, wanted] = [new Set(targets), new Set(expected)];
  return {
    targets,
    stale: targets.filter((ip) => !wanted.has(ip)),
    missing: expected.filter((ip) => !present.has(ip)),
    problem: rules[node] ? 'stale' : 'missing',
  };
}
