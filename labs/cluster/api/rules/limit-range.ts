import {
  duplicate,
  forbiddenField,
  invalidValue,
  required,
  type FieldError,
} from '../field-error.ts';
import type { KindRules } from '../kind.ts';
import { createdAtColumn, nameColumn } from '../kinds/column-table.ts';
import { checkResourceName } from '../kinds/container-validation.ts';
import type { LimitRange, LimitRangeItem } from '../kinds/index.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import { canonicalAmounts, valueOf } from '../quota/index.ts';

const fields = ['min', 'max', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const;
type Field = (typeof fields)[number];

/** Pairs of values that must be in order, with the field to report and upstream's error message. */
const orders: readonly (readonly [
  low: Field,
  high: Field,
  blamed: Field,
  lowWord: string,
  highWord: string,
])[] = [
  ['min', 'max', 'min', 'min', 'max'],
  ['min', 'defaultRequest', 'defaultRequest', 'min', 'default request'],
  ['defaultRequest', 'max', 'defaultRequest', 'default request', 'max'],
  ['defaultRequest', 'default', 'defaultRequest', 'default request', 'default limit'],
  ['min', 'default', 'default', 'min', 'default'],
  ['default', 'max', 'default', 'default', 'max'],
];

export const limitRangeRules: KindRules<LimitRange> = {
  columns: [nameColumn, createdAtColumn],
  checkName: isDnsSubdomain,
  allowsCreateOnUpdate: true,
  setDefaults: ({ spec }) => spec.limits?.forEach(setItemDefaults),
  validate: ({ spec: { limits = [] } }) =>
    limits.flatMap((item, index) => {
      const at = `spec.limits[${index}]`;
      const isRepeated = limits.findIndex(({ type }) => type === item.type) < index;
      return [
        ...(isRepeated ? [duplicate(`${at}.type`, item.type)] : []),
        ...checkType(item, at),
        ...checkNames(item, at),
        ...checkValues(item, at),
      ];
    }),
};

/** Defaults a container's limit to `max`, and its request to that limit or else to `min`. */
function setItemDefaults(item: LimitRangeItem): void {
  if (item.type === 'Container') {
    item.default = { ...item.max, ...item.default };
    item.defaultRequest = { ...item.min, ...item.default, ...item.defaultRequest };
  }
  for (const field of fields) {
    const amounts = item[field] ?? {};
    if (Object.keys(amounts).length > 0) item[field] = canonicalAmounts(amounts);
    else delete item[field];
  }
}

function checkType(item: LimitRangeItem, at: string): FieldError[] {
  const { type = '', min, max } = item;
  if (type === 'Pod') {
    return (['default', 'defaultRequest'] as const)
      .filter((field) => item[field])
      .map((field) =>
        forbiddenField(`${at}.${field}`, "may not be specified when `type` is 'Pod'"),
      );
  }
  if (type === 'PersistentVolumeClaim') {
    const why = 'either minimum or maximum storage value is required, but neither was provided';
    return (min?.['storage'] ?? max?.['storage']) ? [] : [required(`${at}.limits`, why)];
  }
  if (type === 'Container' || type.includes('/')) return [];
  return [invalidValue(`${at}.type`, type, 'must be a standard limit type or fully qualified')];
}

function checkNames(item: LimitRangeItem, at: string): FieldError[] {
  if (item.type !== 'Container' && item.type !== 'Pod') return [];
  return fields.flatMap((field) =>
    Object.keys(item[field] ?? {}).flatMap((name) =>
      checkResourceName(name, `${at}.${field}[${name}]`),
    ),
  );
}

function checkValues(item: LimitRangeItem, at: string): FieldError[] {
  const misordered = orders.flatMap(([low, high, blamed, lowWord, highWord]) =>
    Object.entries(item[low] ?? {}).flatMap(([name, least]) => {
      const most = item[high]?.[name];
      if (most === undefined || valueOf(least) <= valueOf(most)) return [];
      const why = `${lowWord} value ${least} is greater than ${highWord} value ${most}`;
      return [invalidValue(`${at}.${blamed}[${name}]`, item[blamed]?.[name], why)];
    }),
  );
  const ratios = Object.entries(item.maxLimitRequestRatio ?? {})
    .filter(([, ratio]) => valueOf(ratio) < 1_000n)
    .map(([name, ratio]) =>
      invalidValue(`${at}.maxLimitRequestRatio[${name}]`, ratio, `ratio ${ratio} is less than 1`),
    );
  return [...misordered, ...ratios];
}
