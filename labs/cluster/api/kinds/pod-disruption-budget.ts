import { invalidValue, unsupported, type FieldError } from '../field-error.ts';
import { defineKind, statusSubresource, type Kind } from '../kind.ts';
import { asSelector, checkSelector, type MetaSelector } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { matchesLabels } from '../selector.ts';
import { ageColumn, budgetDescriptions as about, nameColumn } from './column-table.ts';
import { checkAtMost100Percent } from './field-checks.ts';

/** Limits how many of an application's pods can be down at once due to evictions. */
export interface PodDisruptionBudget extends KubeObject {
  spec?: {
    minAvailable?: number | string;
    maxUnavailable?: number | string;
    selector?: MetaSelector;
    unhealthyPodEvictionPolicy?: 'IfHealthyBudget' | 'AlwaysAllow';
  };
  status?: BudgetStatus;
}

export interface BudgetStatus {
  observedGeneration?: number;
  /** Maps pod name to eviction time, until the controller sees that the pod was deleted. */
  disruptedPods?: Record<string, string>;
  disruptionsAllowed: number;
  currentHealthy: number;
  desiredHealthy: number;
  expectedPods: number;
  conditions?: BudgetCondition[];
}

export interface BudgetCondition {
  type: string;
  status: 'True' | 'False';
  observedGeneration?: number;
  lastTransitionTime: string;
  reason: string;
  message: string;
}

export const podDisruptionBudgetKind: Kind<PodDisruptionBudget> = defineKind<PodDisruptionBudget>({
  group: 'policy',
  kind: 'PodDisruptionBudget',
  shortNames: ['pdb'],
  storageVersionHash: 'EVWiDmWqyJw=',
  hasGeneration: true,
  allowsUnconditionalUpdate: false,
  subresources: [statusSubresource],
  columns: [
    nameColumn,
    {
      name: 'Min Available',
      description: about.min,
      cell: ({ spec }) => String(spec?.minAvailable ?? 'N/A'),
    },
    {
      name: 'Max Unavailable',
      description: about.max,
      cell: ({ spec }) => String(spec?.maxUnavailable ?? 'N/A'),
    },
    {
      name: 'Allowed Disruptions',
      type: 'integer',
      description: about.allowed,
      cell: ({ status }) => status?.disruptionsAllowed ?? 0,
    },
    ageColumn,
  ],
  checkName: isDnsSubdomain,
  validate: ({ spec = {} }) => checkSpec(spec),
});

const policies = ['AlwaysAllow', 'IfHealthyBudget'];

/** Source: pkg/apis/policy/validation/validation.go `ValidatePodDisruptionBudgetSpec` */
function checkSpec(spec: NonNullable<PodDisruptionBudget['spec']>): FieldError[] {
  const { maxUnavailable, minAvailable, selector, unhealthyPodEvictionPolicy: policy } = spec;
  const errors: FieldError[] = [];
  if (minAvailable !== undefined && maxUnavailable !== undefined) {
    // Upstream prints its internal Go struct in this error, hence the capitalized names.
    const shown = {
      MinAvailable: minAvailable,
      Selector: selector ?? null,
      MaxUnavailable: maxUnavailable,
      UnhealthyPodEvictionPolicy: policy ?? null,
    };
    const why = 'minAvailable and maxUnavailable cannot be both set';
    errors.push(invalidValue('spec', shown, why));
  }
  errors.push(
    ...checkAtMost100Percent(minAvailable, 'spec.minAvailable'),
    ...checkAtMost100Percent(maxUnavailable, 'spec.maxUnavailable'),
    ...checkSelector(selector, 'spec.selector'),
  );
  if (policy !== undefined && !policies.includes(policy)) {
    errors.push(unsupported('spec.unhealthyPodEvictionPolicy', policy, policies));
  }
  return errors;
}

/**
 * Whether the budget covers the pod. A missing selector matches no pods, and an empty one matches
 * all pods in the namespace.
 */
export function isBudgetOf({ metadata, spec }: PodDisruptionBudget, pod: KubeObject): boolean {
  if (spec?.selector === undefined || metadata.namespace !== pod.metadata.namespace) return false;
  return matchesLabels(asSelector(spec.selector), pod.metadata.labels);
}

/**
 * Returns the conditions with `DisruptionAllowed` updated to match `disruptionsAllowed`.
 *
 * Source: component-helpers apps/poddisruptionbudget/helpers.go `UpdateDisruptionAllowedCondition`
 */
export function budgetConditions(
  { conditions = [], disruptionsAllowed, observedGeneration }: BudgetStatus,
  now: string,
  fault?: string,
): BudgetCondition[] {
  const type = 'DisruptionAllowed';
  const old = conditions.find((condition) => condition.type === type);
  const status = disruptionsAllowed > 0 ? 'True' : 'False';
  const reason = disruptionsAllowed > 0 ? 'SufficientPods' : 'InsufficientPods';
  const condition: BudgetCondition = {
    type,
    status,
    ...(observedGeneration !== undefined && { observedGeneration }),
    lastTransitionTime: old?.status === status ? old.lastTransitionTime : now,
    reason: fault === undefined ? reason : 'SyncFailed',
    message: fault ?? '',
  };
  return old
    ? conditions.map((one) => (one === old ? condition : one))
    : [...conditions, condition];
}
