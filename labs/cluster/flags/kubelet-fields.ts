import { isFields, type Json, type JsonFields } from '../api/index.ts';
import { checkDuration, parseDuration } from './duration.ts';
import { fieldTable } from './kubelet-field-table.ts';

export interface KubeletField {
  readonly type: string;
  readonly flag: string | undefined;
  /** `*` if the field is simulated. Otherwise, the fixed value that matches the lab's behaviour. */
  readonly assumed: string;
}

/** A configuration's values by dotted path, such as `authorization.mode`. */
export type KubeletValues = Map<string, Json>;

export const fields: ReadonlyMap<string, KubeletField> = new Map(
  fieldTable
    .trim()
    .split('\n')
    .map((line) => {
      const [path = '', type = '', flag, assumed = ''] = line.split(' ');
      return [path, { type, flag: flag === '-' ? undefined : flag, assumed }];
    }),
);

/** Flattens a document into `values`. Returns its unknown fields, or Go's JSON error. */
export function decodeFields(
  document: JsonFields,
  values: KubeletValues,
  unknown: string[],
  prefix = '',
): string | undefined {
  for (const [name, value] of Object.entries(document)) {
    const path = prefix + name;
    const field = name.includes('.') ? undefined : fields.get(path);
    const isStruct = [...fields.keys()].some((other) => other.startsWith(`${path}.`));
    let error: string | undefined;
    if (field === undefined && !isStruct) unknown.push(path);
    else if (value === null || value === undefined) continue;
    else if (field !== undefined) {
      error = checkType(path, field.type, value);
      values.set(path, withoutNulls(value));
    } else if (isFields(value)) error = decodeFields(value, values, unknown, `${path}.`);
    else error = mismatch(path, 'struct', value);
    if (error !== undefined) return error;
  }
  return undefined;
}

/** Go decodes a null in a list or map of strings as an empty string. */
function withoutNulls(value: Json): Json {
  if (Array.isArray(value)) return value.map((item: Json) => item ?? '');
  if (!isFields(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, item ?? '']));
}

function checkType(path: string, type: string, value: Json): string | undefined {
  const each = (items: readonly (Json | undefined)[], itemType: string): string | undefined =>
    items.map((item) => checkType(path, itemType, item ?? '')).find(Boolean);
  if (type === 'any') return undefined;
  if (type === 'Duration') {
    return typeof value === 'string' ? checkDuration(value) : mismatch(path, 'string', value);
  }
  if (type.startsWith('[]') && Array.isArray(value)) return each(value, type.slice(2));
  if (type.startsWith('map') && isFields(value)) return each(Object.values(value), 'string');
  const isRight =
    (type === 'string' && typeof value === 'string') ||
    (type === 'bool' && typeof value === 'boolean') ||
    (type === 'v1.Taint' && isFields(value)) ||
    (type.startsWith('int') && Number.isInteger(value));
  return isRight ? undefined : mismatch(path, type, value);
}

function mismatch(path: string, type: string, value: Json): string {
  const kind = Array.isArray(value) ? 'array' : (typeof value).replace('boolean', 'bool');
  const field = `Go struct field KubeletConfiguration.${path}`;
  return `json: cannot unmarshal ${kind} into ${field} of type ${type}`;
}

/** True if a field asks for behaviour that the lab doesn't have. Empty values mean the default. */
export function isIgnored({ assumed, type }: KubeletField, value: Json): boolean {
  if (assumed === '*') return false;
  if (type === 'Duration') {
    const us = parseDuration(String(value));
    return us !== 0 && us !== parseDuration(assumed);
  }
  const text = isFields(value) ? Object.keys(value).join() : String(value);
  return text !== '' && text !== assumed;
}

/** Turns dotted paths back into nested objects. */
export function nestFields(values: KubeletValues): JsonFields {
  const root: Record<string, Json> = {};
  for (const [path, value] of values) {
    const names = path.split('.');
    const last = names.pop()!;
    let parent = root;
    for (const name of names) parent = (parent[name] ??= {}) as Record<string, Json>;
    parent[last] = value;
  }
  return root;
}
