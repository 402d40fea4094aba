import { asSelector, matchesLabels, type Pod, type PodAffinityTerm } from '../../api/index.ts';
import type { NodeInfo } from '../node-info.ts';
import {
  unschedulable,
  unschedulableAndUnresolvable,
  SCORE_MAX,
  type Cycle,
  type Plugin,
} from '../plugin.ts';

/** A topology domain (the nodes whose label `key` equals `value`), and a matching term's weight. */
interface Domain {
  readonly key: string;
  readonly value: string;
  readonly weight: number;
}

interface WeightedTerm {
  readonly weight: number;
  readonly podAffinityTerm: PodAffinityTerm;
}

/** The score weight of an existing pod's required affinity term. Source: `hardPodAffinityWeight` */
const HARD_AFFINITY_WEIGHT = 1;

/**
 * Places a pod near or away from other pods, using both its own terms and theirs.
 * `namespaceSelector` is ignored.
 *
 * Source: plugins/interpodaffinity
 */
export const podAffinity: Plugin = {
  name: 'InterPodAffinity',
  weight: 2,
  wakes: ['node-added', 'node-changed', 'pod-assigned', 'pod-changed', 'pod-deleted'],
  spansNodes: true,
  judge: (cycle) => {
    const { pod } = cycle;
    const wanted = required(pod, 'podAffinity');
    const matchesAll = (other: Pod): boolean =>
      wanted.every(({ podAffinityTerm }) => selects(pod, podAffinityTerm, other));
    const near = wanted.map((term) => findDomains(cycle, term, matchesAll));
    // Allow a pod that matches its own affinity terms when no other pod does. Otherwise the first
    // pod of such a group could never be scheduled.
    const isFirst = near.every((domains) => domains.length === 0) && matchesAll(pod);
    const avoided = required(pod, 'podAntiAffinity').flatMap((term) => findDomains(cycle, term));
    const repelling = findReverseDomains(cycle, (other) => required(other, 'podAntiAffinity'));
    return {
      filter: (node) => {
        const isNear = wanted.every(({ podAffinityTerm: { topologyKey } }, at) => {
          return isFirst ? topologyKey in node.labels : isIn(node, near[at]!);
        });
        if (!isNear) return unschedulableAndUnresolvable("node(s) didn't match pod affinity rules");
        if (isIn(node, avoided))
          return unschedulable("node(s) didn't match pod anti-affinity rules");
        if (!isIn(node, repelling)) return undefined;
        return unschedulable("node(s) didn't satisfy existing pods anti-affinity rules");
      },
      score: (feasible) => scoreNodes(cycle, feasible),
    };
  },
};

function scoreNodes(cycle: Cycle, feasible: readonly NodeInfo[]): number[] {
  const domains = [
    ...preferred(cycle.pod).flatMap((term) => findDomains(cycle, term)),
    ...findReverseDomains(cycle, (pod) => [...preferred(pod), ...required(pod, 'podAffinity')]),
  ];
  const sums = feasible.map(({ labels }) =>
    domains.reduce((sum, { key, value, weight }) => sum + (labels[key] === value ? weight : 0), 0),
  );
  const [least, most] = [Math.min(...sums), Math.max(...sums)];
  if (most === least) return sums.map(() => 0);
  return sums.map((sum) => Math.floor((SCORE_MAX * (sum - least)) / (most - least)));
}

function required({ spec }: Pod, kind: 'podAffinity' | 'podAntiAffinity'): WeightedTerm[] {
  const terms = spec.affinity?.[kind]?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return terms.map((podAffinityTerm) => ({ podAffinityTerm, weight: HARD_AFFINITY_WEIGHT }));
}

/** Anti-affinity terms get negative weights. */
function preferred({ spec: { affinity } }: Pod): WeightedTerm[] {
  const near = affinity?.podAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const far = affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  return [...near, ...far.map((term) => ({ ...term, weight: -term.weight }))];
}

function selects(owner: Pod, { labelSelector, namespaces }: PodAffinityTerm, pod: Pod): boolean {
  const { labels, namespace = '' } = pod.metadata;
  const scope = namespaces?.length ? namespaces : [owner.metadata.namespace ?? ''];
  if (labelSelector === undefined || !scope.includes(namespace)) return false;
  return matchesLabels(asSelector(labelSelector), labels);
}

function isIn({ labels }: NodeInfo, domains: readonly Domain[]): boolean {
  return domains.some(({ key, value }) => labels[key] === value);
}

/** The topology domains of the pods that the incoming pod's term selects. */
function findDomains(
  { nodes, pod }: Cycle,
  { podAffinityTerm: term, weight }: WeightedTerm,
  matches = (other: Pod): boolean => selects(pod, term, other),
): Domain[] {
  const key = term.topologyKey;
  return nodes.flatMap(({ labels, pods }) => {
    const value = labels[key];
    const count = [...pods].filter(matches).length;
    return value !== undefined && count > 0 ? [{ key, value, weight: weight * count }] : [];
  });
}

/** The topology domains of the pods whose own terms select the incoming pod. */
function findReverseDomains(
  { nodes, pod }: Cycle,
  termsOf: (existing: Pod) => readonly WeightedTerm[],
): Domain[] {
  const domains: Domain[] = [];
  for (const { labels, podsWithAffinity } of nodes) {
    for (const existing of podsWithAffinity) {
      for (const { podAffinityTerm: term, weight } of termsOf(existing)) {
        const value = labels[term.topologyKey];
        if (value === undefined || !selects(existing, term, pod)) continue;
        domains.push({ key: term.topologyKey, value, weight });
      }
    }
  }
  return domains;
}
