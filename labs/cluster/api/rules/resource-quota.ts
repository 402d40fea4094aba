import { invalidValue, required, type FieldError } from '../field-error.ts';
import type { KindRules } from '../kind.ts';
import { ageColumn, nameColumn } from '../kinds/column-table.ts';
import type { ResourceQuota, ScopeRequirement } from '../kinds/index.ts';
import { isDnsSubdomain, isQualifiedName } from '../name-rule.ts';
import { isSame } from '../object.ts';
import { canonicalAmounts, valueOf } from '../quota/index.ts';
import { column } from './paths.ts';

const COUNTS =
  /^(pods|configmaps|secrets|resourcequotas|replicationcontrollers|persistentvolumeclaims)$/;
const SERVICES = /^services(\.nodeports|\.loadbalancers)?$/;
const COMPUTE = /^(requests\.|limits\.)?(cpu|memory)$/;
const STORAGE = /^((requests\.|limits\.)?ephemeral-storage|requests\.storage)$/;
const HUGE_PAGES = /^(requests\.)?hugepages-/;
const isCount = (name: string): boolean => COUNTS.test(name) || SERVICES.test(name);
const isStandard = (name: string): boolean =>
  isCount(name) || [COMPUTE, STORAGE, HUGE_PAGES].some((one) => one.test(name));

const isOfPods = (name: string): boolean => name === 'pods' || COMPUTE.test(name);
/** Which standard resources a quota with each scope may limit. */
const scopeResources: ReadonlyMap<string, (name: string) => boolean> = new Map([
  ['Terminating', isOfPods],
  ['NotTerminating', isOfPods],
  ['BestEffort', (name) => name === 'pods'],
  ['NotBestEffort', isOfPods],
  ['PriorityClass', isOfPods],
  ['CrossNamespacePodAffinity', isOfPods],
  [
    'VolumeAttributesClass',
    (name) => ['persistentvolumeclaims', 'requests.storage'].includes(name),
  ],
]);

export const resourceQuotaRules: KindRules<ResourceQuota> = {
  columns: [
    nameColumn,
    column('Request', (quota) => formatUsage(quota as ResourceQuota, false)),
    column('Limit', (quota) => formatUsage(quota as ResourceQuota, true)),
    ageColumn,
  ],
  checkName: isDnsSubdomain,
  setDefaults: ({ spec }) => {
    if (spec.hard) spec.hard = canonicalAmounts(spec.hard);
  },
  validate: ({ spec }, old) => {
    const { hard = {}, scopes = [], scopeSelector } = spec;
    const requirements = scopeSelector?.matchExpressions ?? [];
    const at = 'spec.scopeSelector.matchExpressions';
    const isChanged = old && !isSame(scopes.toSorted(), (old.spec.scopes ?? []).toSorted());
    return [
      ...Object.entries(hard).flatMap(checkHard),
      ...checkScopes(scopes, Object.keys(hard), 'spec.scopes', scopes),
      ...checkScopes(
        requirements.map(({ scopeName }) => scopeName),
        Object.keys(hard),
        at,
        scopeSelector,
      ),
      ...requirements.flatMap((one) => checkOperator(one, at)),
      ...(isChanged ? [invalidValue('spec.scopes', scopes, 'field is immutable')] : []),
    ];
  },
};

function formatUsage({ status }: ResourceQuota, isLimit: boolean): string {
  const { hard = {}, used = {} } = status ?? {};
  return Object.keys(hard)
    .filter((name) => name.startsWith('limits.') === isLimit)
    .sort()
    .map((name) => `${name}: ${used[name] ?? '0'}/${hard[name]}`)
    .join(', ');
}

function checkHard([name, quantity]: [string, string]): FieldError[] {
  const at = `spec.hard[${name}]`;
  const faults = isQualifiedName(name);
  if (!name.includes('/') && !isStandard(name)) {
    if (name !== 'storage') faults.push('must be a standard resource type or fully qualified');
    faults.push('must be a standard resource for quota');
  }
  const errors = faults.map((why) => invalidValue(at, name, why));
  if (valueOf(quantity) < 0n)
    errors.push(invalidValue(at, quantity, 'must be greater than or equal to 0'));
  if (isCount(name) && valueOf(quantity) % 1_000n !== 0n)
    errors.push(invalidValue(at, quantity, 'must be an integer'));
  return errors;
}

function checkScopes(
  scopes: readonly string[],
  names: readonly string[],
  at: string,
  shown: unknown,
): FieldError[] {
  const faults = scopes.flatMap((scope) => {
    const isAllowed = scopeResources.get(scope);
    if (!isAllowed) return ['unsupported scope'];
    return names.filter(isStandard).every(isAllowed)
      ? []
      : ['unsupported scope applied to resource'];
  });
  if (scopes.some((scope) => scopes.includes(`Not${scope}`))) faults.push('conflicting scopes');
  return faults.map((why) => invalidValue(at, shown, why));
}

function checkOperator(
  { operator, scopeName, values = [] }: ScopeRequirement,
  at: string,
): FieldError[] {
  if (!scopeName?.endsWith('Class') && operator !== 'Exists') {
    const why =
      "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, " +
      'ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ' +
      'ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity';
    return [invalidValue(`${at}.operator`, operator, why)];
  }
  if (operator === 'In' || operator === 'NotIn') {
    const why = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
    return values.length > 0 ? [] : [required(`${at}.values`, why)];
  }
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    const why = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
    return values.length === 0 ? [] : [invalidValue(`${at}.values`, values, why)];
  }
  return [invalidValue(`${at}.operator`, operator, 'not a valid selector operator')];
}
