/* Decides whether a workload's required rules alone keep enough of its replicas off some nodes. */
import { asSelector, matchesLabels, type SpreadConstraint } from '../../cluster/api/index.ts';
import type { Group, Model, Replica } from './model.ts';
import { Placement } from './placement.ts';

/** Scores are ignored, and so are other workloads, which can only rule out more nodes. */
export function isGuaranteed(model: Model, group: Group, losses: readonly string[][]): boolean {
  const empty = new Placement(model);
  if (group.isFixed) {
    const nodes = empty.nodesOf(group);
    return losses.every(
      (lost) => nodes.filter((one) => !lost.includes(one)).length >= group.needed,
    );
  }
  const first = group.replicas[0]!;
  const eligible = listFeasible(empty, first);
  const constraints = (first.pod.spec.topologySpreadConstraints ?? []).filter((constraint) =>
    isBinding(model, group, constraint),
  );
  const spare = group.replicas.length - group.needed;
  const isSpreadOut = (lost: readonly string[], rule: SpreadConstraint): boolean => {
    const hit = eligible.filter((node) => lost.includes(node));
    const [all, inside] = [eligible, hit].map((nodes) => countDomains(model, nodes, rule));
    // To lose one replica too many, a lost domain needs this many, and every other nearly as many.
    const fullest = Math.ceil((spare + 1) / Math.max(1, inside!));
    return (all! - inside!) * (fullest - rule.maxSkew) >= group.needed;
  };
  return losses.every(
    (lost) =>
      constraints.some((constraint) => isSpreadOut(lost, constraint)) ||
      !canHold(empty.copy(), group.replicas.slice(0, spare + 1), lost),
  );
}

/** The limits that remain are per node or per zone, so filling the nodes in order is optimal. */
function canHold(
  placement: Placement,
  replicas: readonly Replica[],
  nodes: readonly string[],
): boolean {
  return replicas.every((replica) => {
    const node = listFeasible(placement, replica).find((one) => nodes.includes(one));
    if (node !== undefined) placement.bind(replica, node);
    return node !== undefined;
  });
}

/** Leaves out the rules that a pod elsewhere could satisfy. */
function listFeasible(placement: Placement, replica: Replica): string[] {
  const affinity = { ...replica.pod.spec.affinity, podAffinity: {} };
  const { rejections } = placement.evaluate(replica, { affinity, topologySpreadConstraints: [] });
  const names = placement.model.nodes.map(({ metadata }) => metadata.name!);
  return names.filter((name) => !rejections.has(name));
}

/** A constraint that also counts other pods, or an old revision's, can bunch this workload's up. */
function isBinding({ groups }: Model, group: Group, constraint: SpreadConstraint): boolean {
  const { labelSelector = {}, matchLabelKeys = [], whenUnsatisfiable } = constraint;
  const { kind, namespace } = group.workload;
  const selector = asSelector(labelSelector);
  if (whenUnsatisfiable !== 'DoNotSchedule' || selector.length === 0) return false;
  if (kind === 'Deployment' && !matchLabelKeys.includes('pod-template-hash')) return false;
  const own = group.replicas[0]!.pod.metadata.labels ?? {};
  const isCounted = ({ pod: { metadata } }: Replica): boolean =>
    metadata.namespace === namespace &&
    matchesLabels(selector, metadata.labels) &&
    matchLabelKeys.every((key) => !(key in own) || metadata.labels?.[key] === own[key]);
  return groups.every((one) => one.replicas.every((pod) => isCounted(pod) === (one === group)));
}

function countDomains(model: Model, names: readonly string[], rule: SpreadConstraint): number {
  const nodes = model.nodes.filter(({ metadata }) => names.includes(metadata.name!));
  return new Set(nodes.flatMap(({ metadata }) => metadata.labels?.[rule.topologyKey] ?? [])).size;
}
