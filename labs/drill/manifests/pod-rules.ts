/* Lists the rules by which a pod's placement depends on other pods. */
import {
  asSelector,
  matchesLabels,
  type MetaSelector,
  type PodAffinityTerm,
  type PodSpec,
} from '../../cluster/api/index.ts';

/** The pods of one workload. */
export interface Pods {
  readonly what: string;
  readonly namespace: string;
  readonly replicas: number;
  readonly labels: Record<string, string>;
  readonly pod: PodSpec;
}

interface PodRule {
  readonly name: string;
  readonly isRequired: boolean;
  readonly term: PodAffinityTerm & { namespaceSelector?: MetaSelector };
}

/** Controllers add these to a pod, so a selector can use a label that no template has. */
export const GENERATED_LABEL = /pod-name|pod-index|pod-template-hash|controller-revision-hash/;

export function rulesOf({
  affinity = {},
  topologySpreadConstraints = [],
}: Partial<PodSpec>): PodRule[] {
  const kinds = {
    'pod affinity': affinity.podAffinity,
    'pod anti-affinity': affinity.podAntiAffinity,
  };
  return [
    ...topologySpreadConstraints.map((term) => ({
      name: 'topology spread constraint',
      isRequired: term.whenUnsatisfiable === 'DoNotSchedule',
      term,
    })),
    ...Object.entries(kinds).flatMap(([name, rules]) => [
      ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((term) => ({
        name,
        isRequired: true,
        term,
      })),
      ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).flatMap(
        ({ podAffinityTerm: term }) => (term ? { name, isRequired: false, term } : []),
      ),
    ]),
  ];
}

export function selects(
  selector: MetaSelector | undefined,
  labels: Record<string, string> = {},
): boolean {
  return selector !== undefined && matchesLabels(asSelector(selector), labels);
}

/** A `namespaceSelector` that hasn't been resolved counts as selecting every namespace. */
export function appliesTo({ term }: PodRule, owner: Pods, target: Pods): boolean {
  const scope = term.namespaces?.length ? term.namespaces : [owner.namespace];
  const isInScope = term.namespaceSelector !== undefined || scope.includes(target.namespace);
  return isInScope && selects(term.labelSelector, target.labels);
}

/** Starts a sentence on how the placement of `subject` depends on that of `other`, if it does. */
export function explainDependence(subject: Pods, other: Pods): string | undefined {
  const own = rulesOf(subject.pod).find((rule) => appliesTo(rule, subject, other));
  if (own?.name.startsWith('pod')) return `It has ${own.name} to ${other.what}`;
  if (own) return `Its ${own.name} counts the pods of ${other.what}`;
  const isRepelled = rulesOf(other.pod).some(
    (rule) =>
      rule.name === 'pod anti-affinity' && rule.isRequired && appliesTo(rule, other, subject),
  );
  return isRepelled ? `It’s selected by the pod anti-affinity of ${other.what}` : undefined;
}
