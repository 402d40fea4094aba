import {
  asSelector,
  matchesRequiredNodeAffinity,
  matchesLabels,
  type LabelSelector,
  type Pod,
  type SpreadConstraint,
} from '../../api/index.ts';
import type { NodeInfo } from '../node-info.ts';
import {
  unschedulable,
  unschedulableAndUnresolvable,
  SCORE_MAX,
  type Cycle,
  type Plugin,
} from '../plugin.ts';
import { toleratesNode } from './taints.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const TEXT = "node(s) didn't match pod topology spread constraints";

/**
 * The constraints for pods that define none.
 *
 * Source: podtopologyspread/plugin.go `systemDefaultConstraints`
 */
const defaults = [
  { topologyKey: HOSTNAME, maxSkew: 3 },
  { topologyKey: 'topology.kubernetes.io/zone', maxSkew: 5 },
];

interface Rule extends Omit<SpreadConstraint, 'whenUnsatisfiable'> {
  /** Undefined if the constraint has no `labelSelector`, in which case it matches no pods. */
  readonly selector: LabelSelector | undefined;
}

/** Spreads matching pods over nodes or zones. Source: plugins/podtopologyspread */
export const topologySpread: Plugin = {
  name: 'PodTopologySpread',
  weight: 2,
  wakes: [
    'node-added',
    'node-changed',
    'node-deleted',
    'pod-assigned',
    'pod-changed',
    'pod-deleted',
  ],
  spansNodes: true,
  judge: (cycle) => {
    const { pod, siblings } = cycle;
    const { topologySpreadConstraints: constraints = [] } = pod.spec;
    if (constraints.length === 0) {
      if (!siblings) return {};
      const selector = asSelector({ matchLabels: siblings });
      const rules = defaults.map((rule) => ({ ...rule, selector }));
      return { score: (feasible) => scoreNodes(cycle, rules, feasible) };
    }
    const rulesFor = (action: SpreadConstraint['whenUnsatisfiable']): Rule[] =>
      constraints
        .filter(({ whenUnsatisfiable }) => whenUnsatisfiable === action)
        .map((constraint) => ruleOf(pod, constraint));
    const [hard, soft] = [rulesFor('DoNotSchedule'), rulesFor('ScheduleAnyway')];
    const filters = hard.map((rule) => filterOf(pod, withAllKeys(cycle.nodes, hard), rule));
    return {
      filter: (node) => filters.map((filter) => filter(node)).find((refusal) => refusal),
      ...(soft.length > 0 && {
        score: (feasible) => {
          const nodes = withAllKeys(cycle.nodes, soft);
          const labelled = withAllKeys(feasible, soft);
          const scores = scoreNodes({ ...cycle, nodes }, soft, labelled);
          return feasible.map((node) => scores[labelled.indexOf(node)] ?? 0);
        },
      }),
    };
  },
};

/** A node that lacks any of the topology keys is ignored by all the constraints. */
function withAllKeys(nodes: readonly NodeInfo[], rules: readonly Rule[]): NodeInfo[] {
  return nodes.filter(({ labels }) => rules.every(({ topologyKey }) => topologyKey in labels));
}

function ruleOf({ metadata: { labels = {} } }: Pod, constraint: SpreadConstraint): Rule {
  const { labelSelector, matchLabelKeys = [] } = constraint;
  if (!labelSelector) return { ...constraint, selector: undefined };
  const shared = Object.entries(labels).filter(([key]) => matchLabelKeys.includes(key));
  const matchLabels = { ...labelSelector.matchLabels, ...Object.fromEntries(shared) };
  return { ...constraint, selector: asSelector({ ...labelSelector, matchLabels }) };
}

function filterOf(pod: Pod, nodes: readonly NodeInfo[], rule: Rule) {
  const { maxSkew, minDomains = 1, selector, topologyKey } = rule;
  const counts = countByValue(nodes, pod, rule);
  const least = counts.size < minDomains ? 0 : Math.min(...counts.values());
  const own = selector && matchesLabels(selector, pod.metadata.labels) ? 1 : 0;
  return ({ labels }: NodeInfo) => {
    const value = labels[topologyKey];
    if (value === undefined)
      return unschedulableAndUnresolvable(`${TEXT} (missing required label)`);
    return (counts.get(value) ?? 0) + own - least > maxSkew ? unschedulable(TEXT) : undefined;
  };
}

/** Domains with fewer matching pods score higher. Source: podtopologyspread/scoring.go */
function scoreNodes(
  { nodes, pod }: Cycle,
  rules: readonly Rule[],
  feasible: readonly NodeInfo[],
): number[] {
  const parts = rules.map((rule) => {
    const { maxSkew, topologyKey } = rule;
    const counts = countByValue(nodes, pod, rule);
    const domains = new Set(feasible.map(({ labels }) => labels[topologyKey]));
    const weight = logarithm(domains.size + 2);
    return ({ labels }: NodeInfo): number => {
      const value = labels[topologyKey];
      return value === undefined ? 0 : (counts.get(value) ?? 0) * weight + maxSkew - 1;
    };
  });
  const costs = feasible.map((node) => Math.round(parts.reduce((sum, of) => sum + of(node), 0)));
  const [least, most] = [Math.min(...costs), Math.max(...costs)];
  if (most === 0) return costs.map(() => SCORE_MAX);
  return costs.map((cost) => Math.floor((SCORE_MAX * (most + least - cost)) / most));
}

/** The number of matching pods in each domain. An empty selector counts none, as upstream. */
function countByValue(
  nodes: readonly NodeInfo[],
  pod: Pod,
  { nodeAffinityPolicy, nodeTaintsPolicy, selector = [], topologyKey }: Rule,
): Map<string, number> {
  const { namespace } = pod.metadata;
  const counts = new Map<string, number>();
  const kind = JSON.stringify([namespace, selector]);
  for (const node of nodes) {
    const value = node.labels[topologyKey];
    if (value === undefined) continue;
    if (nodeAffinityPolicy !== 'Ignore' && !matchesRequiredNodeAffinity(pod, node)) continue;
    if (nodeTaintsPolicy === 'Honor' && !toleratesNode(pod, node)) continue;
    const count = node.count(kind, ({ metadata }) => {
      const isLike = metadata.namespace === namespace && metadata.deletionTimestamp === undefined;
      return isLike && selector.length > 0 && matchesLabels(selector, metadata.labels);
    });
    counts.set(value, (counts.get(value) ?? 0) + count);
  }
  return counts;
}

/**
 * Computes the natural logarithm without `Math.log`, whose rounding can differ between browsers.
 */
function logarithm(value: number): number {
  let rest = value;
  let sum = 0;
  for (; rest >= 2; rest /= 2) sum += Math.LN2;
  const ratio = (rest - 1) / (rest + 1);
  let power = ratio;
  for (let term = 1; term < 20; term += 2) {
    sum += (2 * power) / term;
    power *= ratio * ratio;
  }
  return sum;
}
