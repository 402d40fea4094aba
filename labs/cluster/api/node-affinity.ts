import type { NodeRequirement, NodeSelectorTerm, Pod } from './kinds/index.ts';

/** The parts of a node that node selectors can match. */
export interface NamedNode {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * Whether a node satisfies the pod's `nodeSelector` and required node affinity.
 *
 * Source: component-helpers scheduling/corev1/nodeaffinity `GetRequiredNodeAffinity`
 */
export function matchesRequiredNodeAffinity(
  { spec: { affinity, nodeSelector = {} } }: Pod,
  node: NamedNode,
) {
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const hasLabels = Object.entries(nodeSelector).every(([key, value]) => {
    return node.labels[key] === value;
  });
  return (
    hasLabels && (!required || required.nodeSelectorTerms.some((term) => matchesTerm(term, node)))
  );
}

/** An empty term matches no nodes. */
export function matchesTerm(
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  node: NamedNode,
): boolean {
  if (matchExpressions.length + matchFields.length === 0) return false;
  const fields: Record<string, string> = { 'metadata.name': node.name };
  return (
    matchExpressions.every((requirement) => meets(requirement, node.labels)) &&
    matchFields.every((requirement) => meets(requirement, fields))
  );
}

function meets(
  { key, operator, values = [] }: NodeRequirement,
  has: Readonly<Record<string, string>>,
): boolean {
  const value = has[key];
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    case 'Gt':
      return value !== undefined && Number(value) > Number(values[0]);
    case 'Lt':
      return value !== undefined && Number(value) < Number(values[0]);
  }
}
