import { duplicate, forbiddenField, invalidValue, required } from '../field-error.ts';
import type { FieldError } from '../field-error.ts';
import type { NodeRequirement, NodeSelectorTerm, PodAffinityTerm } from '../kinds/affinity.ts';
import type { PodSpec } from '../kinds/pod-spec.ts';
import { checkSelector, type MetaSelector } from '../meta-selector.ts';
import { isDnsLabel, isDnsSubdomain, isLabelValue, isQualifiedName } from '../name-rule.ts';
import { checkEach, checkName, checkOptionalEnum, checkPositive } from './fields.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
const BAD_OPERATOR = 'not a valid selector operator';

type PodTerm = Partial<PodAffinityTerm> & { namespaceSelector?: MetaSelector };

/** Source: `validateAffinity` */
export function checkAffinity({ affinity }: PodSpec, at: string): FieldError[] {
  if (!affinity) return [];
  const { nodeAffinity } = affinity;
  const terms = nodeAffinity?.[REQUIRED]?.nodeSelectorTerms;
  const termsAt = `${at}.nodeAffinity.${REQUIRED}.nodeSelectorTerms`;
  const errors = checkEach(terms, termsAt, (term, path) => checkNodeTerm(term, path, true));
  if (nodeAffinity?.[REQUIRED] && !terms?.length) {
    errors.push(required(termsAt, 'must have at least one node selector term'));
  }
  return [
    ...errors,
    ...checkEach(nodeAffinity?.[PREFERRED], `${at}.nodeAffinity.${PREFERRED}`, (term, path) => [
      ...checkWeight(term.weight, path),
      ...checkNodeTerm(term.preference ?? {}, `${path}.preference`, false),
    ]),
    ...(['podAffinity', 'podAntiAffinity'] as const).flatMap((type) => [
      ...checkEach(affinity[type]?.[REQUIRED], `${at}.${type}.${REQUIRED}`, checkPodTerm),
      ...checkEach(affinity[type]?.[PREFERRED], `${at}.${type}.${PREFERRED}`, (term, path) => [
        ...checkWeight(term.weight, path),
        ...checkPodTerm(term.podAffinityTerm ?? {}, `${path}.podAffinityTerm`),
      ]),
    ]),
  ];
}

function checkWeight(weight: number | undefined, at: string): FieldError[] {
  if (weight !== undefined && weight >= 1 && weight <= 100) return [];
  return [invalidValue(`${at}.weight`, weight ?? 0, 'must be in the range 1-100')];
}

/** A preferred term may have values that no label could have. */
function checkNodeTerm(term: NodeSelectorTerm, at: string, isRequired: boolean): FieldError[] {
  return [
    ...checkEach(term.matchExpressions, `${at}.matchExpressions`, (expression, path) => [
      ...checkNodeOperator(expression, path),
      ...checkName(isQualifiedName, expression.key, `${path}.key`),
      ...checkEach(isRequired ? expression.values : [], `${path}.values`, (value, valueAt) =>
        checkName(isLabelValue, value, valueAt),
      ),
    ]),
    ...checkEach(term.matchFields, `${at}.matchFields`, checkNodeField),
  ];
}

/** Source: `ValidateNodeSelectorRequirement` */
function checkNodeOperator({ operator, values = [] }: NodeRequirement, at: string): FieldError[] {
  const path = `${at}.values`;
  if (operator === 'In' || operator === 'NotIn') {
    const why = "must be specified when `operator` is 'In' or 'NotIn'";
    return values.length > 0 ? [] : [required(path, why)];
  }
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    const why = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
    return values.length === 0 ? [] : [forbiddenField(path, why)];
  }
  if (operator === 'Gt' || operator === 'Lt') {
    const why = "must be specified single value when `operator` is 'Lt' or 'Gt'";
    return values.length === 1 ? [] : [required(path, why)];
  }
  return [invalidValue(`${at}.operator`, operator ?? '', BAD_OPERATOR)];
}

/** Source: `ValidateNodeFieldSelectorRequirement` */
function checkNodeField({ key, operator, values }: NodeRequirement, at: string): FieldError[] {
  const errors: FieldError[] = [];
  if (operator !== 'In' && operator !== 'NotIn') {
    errors.push(invalidValue(`${at}.operator`, operator ?? '', BAD_OPERATOR));
  } else if (values?.length !== 1) {
    const why = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector";
    errors.push(required(`${at}.values`, why));
  }
  if (key !== 'metadata.name') {
    return [...errors, invalidValue(`${at}.key`, key ?? '', 'not a valid field selector key')];
  }
  return [
    ...errors,
    ...checkEach(values, `${at}.values`, (name, path) => checkName(isDnsSubdomain, name, path)),
  ];
}

/** Source: `validatePodAffinityTerm` */
function checkPodTerm(term: PodTerm, at: string): FieldError[] {
  const { labelSelector, namespaces = [], namespaceSelector, topologyKey } = term;
  return [
    ...checkSelector(labelSelector, `${at}.labelSelector`),
    ...checkSelector(namespaceSelector, `${at}.namespaceSelector`),
    ...namespaces.flatMap((name) => checkName(isDnsLabel, name, `${at}.namespace`)),
    ...checkLabelKeys(term, at),
    ...checkTopologyKey(topologyKey, at),
    ...checkName(isQualifiedName, topologyKey, `${at}.topologyKey`),
  ];
}

function checkTopologyKey(key: string | undefined, at: string): FieldError[] {
  return key ? [] : [required(`${at}.topologyKey`, 'can not be empty')];
}

/** Source: `ValidateMatchLabelKeysAndMismatchLabelKeys` */
function checkLabelKeys(term: PodTerm, at: string): FieldError[] {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  const errors = Object.entries({ matchLabelKeys, mismatchLabelKeys }).flatMap(([field, keys]) =>
    keys.length > 0 && !labelSelector
      ? [forbiddenField(`${at}.${field}`, 'must not be specified when labelSelector is not set')]
      : checkEach(keys, `${at}.${field}`, (key, path) => checkName(isQualifiedName, key, path)),
  );
  // A pod's selector has one expression for each key by now, so only a second use is a conflict.
  const used = new Set(Object.keys(labelSelector?.matchLabels ?? {}));
  for (const { key } of labelSelector?.matchExpressions ?? []) {
    const index = matchLabelKeys.lastIndexOf(key);
    const why = 'exists in both matchLabelKeys and labelSelector';
    if (index >= 0 && used.has(key)) errors.push(invalidValue(`${at}[${index}]`, key, why));
    used.add(key);
  }
  const why = 'exists in both matchLabelKeys and mismatchLabelKeys';
  return [
    ...errors,
    ...checkEach(matchLabelKeys, `${at}.matchLabelKeys`, (key, path) =>
      mismatchLabelKeys.includes(key) ? [invalidValue(path, key, why)] : [],
    ),
  ];
}

/** Source: `validateTopologySpreadConstraints` */
export function checkSpreadConstraints(spec: PodSpec, at: string): FieldError[] {
  const { topologySpreadConstraints: constraints = [] } = spec;
  const pairs = constraints.map(
    ({ topologyKey, whenUnsatisfiable }) => `{${topologyKey ?? ''}, ${whenUnsatisfiable ?? ''}}`,
  );
  const lastIndexes = new Map(pairs.map((pair, index) => [pair, index]));
  return checkEach(constraints, at, (constraint, path, index) => {
    const { maxSkew, minDomains, topologyKey } = constraint;
    const action: string = constraint.whenUnsatisfiable ?? '';
    const errors = [
      ...checkPositive(maxSkew ?? 0, `${path}.maxSkew`),
      ...checkTopologyKey(topologyKey, path),
      ...checkOptionalEnum(action, ACTIONS, `${path}.whenUnsatisfiable`),
    ];
    if (lastIndexes.get(pairs[index]!) !== index) {
      errors.push(duplicate(`${path}.{topologyKey, whenUnsatisfiable}`, pairs[index]));
    }
    errors.push(...checkPositive(minDomains, `${path}.minDomains`));
    if (minDomains !== undefined && action !== 'DoNotSchedule') {
      const why = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`;
      errors.push(invalidValue(`${path}.minDomains`, minDomains, why));
    }
    for (const field of ['nodeAffinityPolicy', 'nodeTaintsPolicy'] as const) {
      errors.push(...checkOptionalEnum(constraint[field], ['Honor', 'Ignore'], `${path}.${field}`));
    }
    return [
      ...errors,
      ...checkLabelKeys(constraint, path),
      ...checkSelector(constraint.labelSelector, `${path}.labelSelector`),
    ];
  });
}

const ACTIONS = ['DoNotSchedule', 'ScheduleAnyway'];

/** Source: `validateSchedulingGates` */
export function checkGates({ schedulingGates }: PodSpec, at: string): FieldError[] {
  const seen = new Set<string>();
  return checkEach(schedulingGates, at, ({ name }, path) => {
    if (seen.has(name)) return [duplicate(path, name ?? '')];
    seen.add(name);
    return [];
  });
}
