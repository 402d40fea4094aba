import {
  decodeBase64,
  duplicate,
  invalidValue,
  isFields,
  isSame,
  parseTimestamp,
  required,
  tooLong,
  unsupported,
  type FieldError,
  type Json,
  type JsonFields,
  type Schema,
} from '../../api/index.ts';
import { charge } from '../../kernel/index.ts';
import { matchesPattern } from './pattern.ts';
import { joinPath, schemaOfField } from './prune.ts';

/**
 * Checks a value against its schema. A value that equals `old` always passes, so that a stricter
 * schema doesn't block updates to other fields (validation ratcheting).
 *
 * Source: kube-openapi pkg/validation; apiextensions-apiserver pkg/apiserver/validation
 */
export function checkValue(schema: Schema, value: Json, path: string, old?: Json): FieldError[] {
  charge(1);
  if (old !== undefined && isSame(value, old)) return [];
  if (value === null && schema.nullable) return [];
  const mismatch = checkType(schema, value, path);
  if (mismatch) return [mismatch];
  return [
    ...checkJunctors(schema, value, path),
    ...(typeof value === 'string' ? checkString(schema, value, path) : []),
    ...(typeof value === 'number' ? checkNumber(schema, value, path) : []),
    ...(Array.isArray(value) ? checkArray(schema, value, path) : []),
    ...checkEnum(schema, value, path),
    ...(isFields(value) ? checkObject(schema, value, path, isFields(old) ? old : {}) : []),
  ];
}

function fails(path: string, value: unknown, rule: string): FieldError {
  return invalidValue(path || '<nil>', value, `${path} in body ${rule}`);
}

function typeFails(path: string, type: string, found: string): FieldError {
  const error = fails(path, found, `must be of type ${type}: ${JSON.stringify(found)}`);
  return { ...error, reason: 'FieldValueTypeInvalid' };
}

export function typeOf(value: Json): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return Number.isInteger(value) ? 'integer' : typeof value;
}

function checkType(schema: Schema, value: Json, path: string): FieldError | undefined {
  const type = schema['x-kubernetes-int-or-string'] ? 'integer,string' : schema.type;
  const found = typeOf(value);
  if (!type || type.split(',').includes(found)) return undefined;
  return type === 'number' && found === 'integer' ? undefined : typeFails(path, type, found);
}

function checkEnum({ enum: known = [] }: Schema, value: Json, path: string): FieldError[] {
  if (known.length === 0 || known.some((one) => isSame(one, value))) return [];
  const words = known.map((one) => (typeof one === 'string' ? one : JSON.stringify(one)));
  return [unsupported(path, value as string, words)];
}

const OCTET = '(25[0-5]|2[0-4]\\d|1?\\d?\\d)';
const IPV4 = new RegExp(`^${OCTET}(\\.${OCTET}){3}$`);

/** Other formats are accepted without a check. */
const formats: ReadonlyMap<string, (text: string) => boolean> = new Map([
  ['date-time', (text: string) => parseTimestamp(text) !== undefined],
  ['date', (text: string) => parseTimestamp(`${text}T00:00:00Z`) !== undefined],
  ['byte', (text: string) => decodeBase64(text) !== undefined],
  ['ipv4', (text: string) => IPV4.test(text)],
  ['uuid', (text: string) => /^[\da-f]{8}(-?[\da-f]{4}){3}-?[\da-f]{12}$/i.test(text)],
]);

function checkString(schema: Schema, text: string, path: string): FieldError[] {
  const { maxLength = Infinity, minLength = 0, pattern, format = '' } = schema;
  const { length } = [...text];
  if (length > maxLength) return [tooLong(path, maxLength)];
  if (length < minLength) return [fails(path, text, `should be at least ${minLength} chars long`)];
  if (pattern && !matchesPattern(pattern, text)) {
    return [fails(path, text, `should match '${pattern}'`)];
  }
  return formats.get(format)?.(text) === false ? [typeFails(path, format, text)] : [];
}

function checkNumber(schema: Schema, value: number, path: string): FieldError[] {
  const { minimum = -Infinity, maximum = Infinity, multipleOf } = schema;
  const rules: string[] = [];
  const quotient = multipleOf ? value / multipleOf : 0;
  if (Math.abs(quotient - Math.round(quotient)) > 1e-9) rules.push(`a multiple of ${multipleOf}`);
  if (schema.exclusiveMinimum ? value <= minimum : value < minimum) {
    rules.push(`greater than ${schema.exclusiveMinimum ? '' : 'or equal to '}${minimum}`);
  }
  if (schema.exclusiveMaximum ? value >= maximum : value > maximum) {
    rules.push(`less than ${schema.exclusiveMaximum ? '' : 'or equal to '}${maximum}`);
  }
  return rules.map((rule) => fails(path, value, `should be ${rule}`));
}

function checkCount(path: string, count: number, what: string, min = 0, max = Infinity) {
  if (count < min) return [fails(path, count, `should have at least ${min} ${what}`)];
  if (count <= max) return [];
  const text = `Too many: ${count}: must have at most ${max} ${max === 1 ? 'item' : 'items'}`;
  return [{ field: path, reason: 'FieldValueTooMany', text }];
}

function checkArray(schema: Schema, items: Json[], path: string): FieldError[] {
  return [
    ...items.flatMap((item, at) => checkValue(schema.items ?? {}, item, `${path}[${at}]`)),
    ...checkCount(path, items.length, 'items', schema.minItems, schema.maxItems),
    ...checkUnique(schema, items, path),
  ];
}

function checkUnique(schema: Schema, items: Json[], path: string): FieldError[] {
  const type = schema['x-kubernetes-list-type'];
  if (type !== 'set' && type !== 'map') return [];
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  const seen = new Set<string>();
  return items.flatMap((item, at) => {
    const identity =
      type === 'map' && isFields(item)
        ? Object.fromEntries(keys.map((key) => [key, item[key]]))
        : item;
    const text = JSON.stringify(identity);
    const isRepeated = seen.has(text);
    seen.add(text);
    return isRepeated ? [duplicate(`${path}[${at}]`, identity)] : [];
  });
}

function checkObject(schema: Schema, fields: JsonFields, path: string, old: JsonFields) {
  const names = Object.keys(fields);
  const embedded = schema['x-kubernetes-embedded-resource'] ? ['apiVersion', 'kind'] : [];
  const missing = [...(schema.required ?? []), ...embedded].filter((one) => !names.includes(one));
  return [
    ...checkCount(path, names.length, 'properties', schema.minProperties, schema.maxProperties),
    ...names.flatMap((name) => {
      const inner = schemaOfField(schema, name);
      const before = Object.hasOwn(old, name) ? old[name] : undefined;
      return inner ? checkValue(inner, fields[name]!, joinPath(path, name), before) : [];
    }),
    ...missing.map((name) => required(joinPath(path, name))),
  ];
}

function checkJunctors(schema: Schema, value: Json, path: string): FieldError[] {
  const { allOf = [], anyOf = [], oneOf = [], not } = schema;
  const check = (one: Schema): FieldError[] => checkValue(one, value, path);
  const must = (rule: string): FieldError => invalidValue('<nil>', '', `"${path}" must ${rule}`);
  const errors = allOf.flatMap(check);
  if (errors.length > 0) errors.push(must('validate all the schemas (allOf)'));
  const any = anyOf.map(check);
  if (any.length > 0 && any.every((found) => found.length > 0)) {
    errors.push(must('validate at least one schema (anyOf)'), ...any[0]!);
  }
  const valid = oneOf.filter((one) => check(one).length === 0).length;
  if (oneOf.length > 0 && valid !== 1) {
    const found = valid === 0 ? 'none valid' : `${valid} valid alternatives`;
    errors.push(must(`validate one and only one schema (oneOf). Found ${found}`));
  }
  if (not && check(not).length === 0) errors.push(must('not validate the schema (not)'));
  return errors;
}
