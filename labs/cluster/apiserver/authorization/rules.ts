import type { PolicyRule } from '../../api/index.ts';
import type { Attributes } from './attributes.ts';

/** Source: rbac/rbac.go `RuleAllows` */
export function allows(rule: PolicyRule, attributes: Attributes): boolean {
  const { group, isResourceRequest, name, path, resource, subresource, verb } = attributes;
  if (!hasOrAll(rule.verbs, verb)) return false;
  if (!isResourceRequest) {
    return rule.nonResourceURLs?.some((owned) => coversPath(owned, path)) ?? false;
  }
  if (!rule.resources || !hasOrAll(rule.apiGroups ?? [], group)) return false;
  const what = subresource === '' ? resource : `${resource}/${subresource}`;
  const isNamed = !rule.resourceNames?.length || rule.resourceNames.includes(name);
  return isNamed && coversResource(rule.resources, what);
}

/**
 * `*` matches every resource and subresource. A `*` followed by a subresource, such as `/scale`,
 * matches that subresource of any resource.
 */
function coversResource(owned: readonly string[], resource: string): boolean {
  if (hasOrAll(owned, resource)) return true;
  const slash = resource.indexOf('/');
  return slash >= 0 && owned.includes(`*${resource.slice(slash)}`);
}

function coversPath(owned: string, path: string): boolean {
  return owned === path || (owned.endsWith('*') && path.startsWith(owned.slice(0, -1)));
}

function hasOrAll(list: readonly string[], one: string): boolean {
  return list.includes('*') || list.includes(one);
}

/**
 * Returns the permissions in `wanted` that `owned` doesn't cover, as one rule per resource or path.
 *
 * Source: component-helpers auth/rbac/validation/policy_comparator.go `Covers`; rbac `CompactRules`
 */
export function findMissing(
  owned: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
): PolicyRule[] {
  const missing = new Map<string, PolicyRule>();
  for (const part of wanted.flatMap(splitRule)) {
    const verbs = part.verbs.filter((verb) => !owned.some((rule) => covers(rule, part, verb)));
    if (verbs.length === 0) continue;
    const key = JSON.stringify({ ...part, verbs: [] });
    const known = missing.get(key);
    if (known) known.verbs.push(...verbs.filter((verb) => !known.verbs.includes(verb)));
    else missing.set(key, { ...part, verbs });
  }
  return [...missing.values()];
}

/** Splits a rule into one rule per combination of group, resource and name, and one per path. */
function splitRule(rule: PolicyRule): PolicyRule[] {
  const { apiGroups = [], nonResourceURLs = [], resourceNames = [], resources = [], verbs } = rule;
  const names = resourceNames.length === 0 ? [{}] : resourceNames.map(toNames);
  return [
    ...apiGroups.flatMap((group) =>
      resources.flatMap((resource) =>
        names.map((named) => ({ verbs, apiGroups: [group], resources: [resource], ...named })),
      ),
    ),
    ...nonResourceURLs.map((path) => ({ verbs, nonResourceURLs: [path] })),
  ];
}

function toNames(name: string): Pick<PolicyRule, 'resourceNames'> {
  return { resourceNames: [name] };
}

/**
 * Whether `owned` allows the verb on `part`, a single-resource or single-path rule from
 * `splitRule`.
 */
function covers(owned: PolicyRule, part: PolicyRule, verb: string): boolean {
  if (!hasOrAll(owned.verbs, verb)) return false;
  const path = part.nonResourceURLs?.[0];
  if (path !== undefined)
    return owned.nonResourceURLs?.some((one) => coversPath(one, path)) ?? false;
  const [group = ''] = part.apiGroups ?? [];
  const [resource = ''] = part.resources ?? [];
  const [name] = part.resourceNames ?? [];
  const isNamed =
    !owned.resourceNames?.length || (name !== undefined && owned.resourceNames.includes(name));
  return (
    isNamed &&
    hasOrAll(owned.apiGroups ?? [], group) &&
    coversResource(owned.resources ?? [], resource)
  );
}

/** For example `{APIGroups:[""], Resources:["pods"], Verbs:["get" "list"]}`. */
export function formatRule(rule: PolicyRule): string {
  const parts: readonly (readonly [string, readonly string[] | undefined])[] = [
    ['APIGroups', rule.apiGroups],
    ['Resources', rule.resources],
    ['NonResourceURLs', rule.nonResourceURLs],
    ['ResourceNames', rule.resourceNames],
    ['Verbs', rule.verbs],
  ];
  const shown = parts.flatMap(([field, list]) =>
    list?.length ? [`${field}:[${list.map((one) => JSON.stringify(one)).join(' ')}]`] : [],
  );
  return `{${shown.join(', ')}}`;
}
