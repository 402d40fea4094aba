import { forbiddenField, invalidValue, required, type FieldError } from './field-error.ts';
import { isLabelValue, isQualifiedName } from './name-rule.ts';
import type { LabelSelector } from './selector.ts';

/** A label selector as written in an object's spec. Source: apimachinery meta/v1 `LabelSelector` */
export interface MetaSelector {
  matchLabels?: Record<string, string>;
  matchExpressions?: MetaRequirement[];
}

export interface MetaRequirement {
  key: string;
  operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';
  values?: string[];
}

const operators = { In: 'in', NotIn: 'notin', Exists: 'exists', DoesNotExist: '!' } as const;

/** Converts to a list of requirements. An empty selector matches everything. */
export function asSelector({
  matchExpressions = [],
  matchLabels = {},
}: MetaSelector): LabelSelector {
  const equal = Object.entries(matchLabels).map(([key, value]) => {
    return { key, operator: '=' as const, values: [value] };
  });
  const others = matchExpressions.map(({ key, operator, values = [] }) => {
    return { key, operator: operators[operator], values };
  });
  return [...equal, ...others];
}

/** For example `app=web,tier in (a,b)`, or '' for an empty selector. */
export function formatSelector(selector: MetaSelector): string {
  const parts = asSelector(selector).map(({ key, operator, values }) => {
    const list = `(${values.toSorted().join(',')})`;
    const text = { '=': `=${values[0]}`, in: ` in ${list}`, notin: ` notin ${list}`, exists: '' };
    return operator === '!' ? `!${key}` : key + text[operator as keyof typeof text];
  });
  return parts.toSorted().join(',');
}

/** Source: apimachinery meta/v1/validation `ValidateLabelSelector` */
export function checkSelector(selector: MetaSelector = {}, at: string): FieldError[] {
  const { matchExpressions = [], matchLabels = {} } = selector;
  const equal = Object.entries(matchLabels).flatMap(([key, value]) => [
    ...isQualifiedName(key).map((why) => invalidValue(`${at}.matchLabels`, key, why)),
    ...isLabelValue(value).map((why) => invalidValue(`${at}.matchLabels`, value, why)),
  ]);
  const others = matchExpressions.flatMap((one, index) =>
    checkRequirement(one, `${at}.matchExpressions[${index}]`),
  );
  return [...equal, ...others];
}

function checkRequirement(
  { key = '', operator, values = [] }: Partial<MetaRequirement>,
  at: string,
): FieldError[] {
  const errors: FieldError[] = [];
  const hasList = operator === 'In' || operator === 'NotIn';
  if (hasList && values.length === 0) {
    errors.push(required(`${at}.values`, "must be specified when `operator` is 'In' or 'NotIn'"));
  } else if (operator === undefined || !Object.hasOwn(operators, operator)) {
    errors.push(invalidValue(`${at}.operator`, operator ?? '', 'not a valid selector operator'));
  } else if (!hasList && values.length > 0) {
    const why = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
    errors.push(forbiddenField(`${at}.values`, why));
  }
  errors.push(...isQualifiedName(key).map((why) => invalidValue(`${at}.key`, key, why)));
  for (const [index, value] of values.entries()) {
    const place = `${at}.values[${index}]`;
    errors.push(...isLabelValue(value).map((why) => invalidValue(place, value, why)));
  }
  return errors;
}

/** Returns a workload's pod selector, converting a ReplicationController's plain label map. */
export function selectorOf({ kind, spec }: { kind?: string; spec?: object }): MetaSelector {
  const { selector = {} } = (spec ?? {}) as { selector?: object };
  return kind === 'ReplicationController' ? { matchLabels: { ...selector } } : selector;
}
