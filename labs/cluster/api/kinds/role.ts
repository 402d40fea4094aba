import { invalidValue, required, type FieldError } from '../field-error.ts';
import { defineKind, type Kind } from '../kind.ts';
import type { MetaSelector } from '../meta-selector.ts';
import { isPathSegment } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { createdAtColumn, nameColumn } from './column-table.ts';

export const RBAC_GROUP = 'rbac.authorization.k8s.io';

/** Allows verbs on resources or on non-resource URLs. `*` is a wildcard. */
export interface PolicyRule {
  verbs: string[];
  apiGroups?: string[];
  resources?: string[];
  /** If omitted, the rule applies to all names. */
  resourceNames?: string[];
  nonResourceURLs?: string[];
}

/** A set of permissions within one namespace. */
export interface Role extends KubeObject {
  rules?: PolicyRule[];
}

/** A set of permissions that can be bound cluster-wide or, with a RoleBinding, in one namespace. */
export interface ClusterRole extends Role {
  /** A controller fills `rules` with the rules of all ClusterRoles that match these selectors. */
  aggregationRule?: { clusterRoleSelectors?: MetaSelector[] };
}

export const roleKind: Kind<Role> = defineKind<Role>({
  group: RBAC_GROUP,
  kind: 'Role',
  storageVersionHash: '7FuwZcIIItM=',
  allowsCreateOnUpdate: true,
  columns: [nameColumn, createdAtColumn],
  checkName: isPathSegment,
  validate: ({ rules = [] }) => rules.flatMap((rule, at) => checkRule(rule, `rules[${at}]`, true)),
});

export const clusterRoleKind: Kind<ClusterRole> = defineKind<ClusterRole>({
  group: RBAC_GROUP,
  kind: 'ClusterRole',
  isNamespaced: false,
  storageVersionHash: 'bYE5ZWDrJ44=',
  allowsCreateOnUpdate: true,
  columns: [nameColumn, createdAtColumn],
  checkName: isPathSegment,
  validate: ({ aggregationRule, rules = [] }) => [
    ...rules.flatMap((rule, at) => checkRule(rule, `rules[${at}]`, false)),
    ...(aggregationRule && !aggregationRule.clusterRoleSelectors?.length ? [NO_SELECTOR] : []),
  ],
});

const NO_SELECTOR = required(
  'aggregationRule.clusterRoleSelectors',
  'at least one clusterRoleSelector required if aggregationRule is non-nil',
);

/** Source: rbac/validation/validation.go `ValidatePolicyRule` */
function checkRule(rule: PolicyRule, path: string, isNamespaced: boolean): FieldError[] {
  const { apiGroups = [], nonResourceURLs = [], resourceNames = [], resources = [] } = rule;
  const errors: FieldError[] = [];
  if (!rule.verbs?.length) {
    errors.push(required(`${path}.verbs`, 'verbs must contain at least one value'));
  }
  if (nonResourceURLs.length > 0) {
    const refuse = (why: string): FieldError =>
      invalidValue(`${path}.nonResourceURLs`, nonResourceURLs, why);
    if (isNamespaced) errors.push(refuse('namespaced rules cannot apply to non-resource URLs'));
    if (apiGroups.length + resources.length + resourceNames.length > 0) {
      errors.push(refuse('rules cannot apply to both regular resources and non-resource URLs'));
    }
    return errors;
  }
  if (apiGroups.length === 0) {
    const why = 'resource rules must supply at least one api group';
    errors.push(required(`${path}.apiGroups`, why));
  }
  if (resources.length === 0) {
    const why = 'resource rules must supply at least one resource';
    errors.push(required(`${path}.resources`, why));
  }
  return errors;
}
