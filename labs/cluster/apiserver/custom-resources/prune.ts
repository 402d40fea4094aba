import {
  copyOf,
  decodeAs,
  isFields,
  type Decoded,
  type Json,
  type JsonFields,
  type KubeObject,
  type Schema,
} from '../../api/index.ts';
import { charge, limitDepth } from '../../kernel/index.ts';

const RESOURCE_FIELDS: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

/**
 * Reads a custom resource: checks its metadata, drops unknown fields and fills in defaults.
 * Values of the wrong type stay, so that validation can report them.
 *
 * Source: apiextensions-apiserver schema/pruning, schema/defaulting, schema/objectmeta
 */
export function decodeCustom(schema: Schema, json: unknown): Decoded<Partial<KubeObject>> | string {
  if (!isFields(json)) return 'the object must be a JSON object';
  const meta = decodeAs<KubeObject['metadata']>('ObjectMeta', json['metadata'] ?? {});
  if (typeof meta === 'string') return meta;
  const unknown = meta.unknown.map((field) => `metadata.${field}`);
  const root = { ...schema, 'x-kubernetes-embedded-resource': true };
  const value = prune(root, json, '', unknown) as JsonFields;
  return { value: { ...value, metadata: meta.value }, unknown: unknown.sort() };
}

/** A pruned and defaulted copy of a value. The paths of dropped fields are added to `unknown`. */
export function prune(
  schema: Schema,
  json: Json,
  path: string,
  unknown: string[],
  depth = 0,
): Json {
  limitDepth(depth);
  charge(1);
  const keepsUnknown = schema['x-kubernetes-preserve-unknown-fields'] === true;
  if (Array.isArray(json)) {
    const { items } = schema;
    if (items === undefined) return copyOf(json);
    const of = keepsUnknown ? { ...items, 'x-kubernetes-preserve-unknown-fields': true } : items;
    return json.map((item, at) => {
      const value = item === null && !of.nullable ? (of.default ?? null) : item;
      return prune(of, value, `${path}[${at}]`, unknown, depth + 1);
    });
  }
  if (!isFields(json)) return json;
  const fields: [string, Json][] = [];
  for (const name of new Set([...Object.keys(json), ...Object.keys(schema.properties ?? {})])) {
    const given = Object.hasOwn(json, name) ? json[name] : undefined;
    const isResourceField = schema['x-kubernetes-embedded-resource'] && RESOURCE_FIELDS.has(name);
    const inner = isResourceField ? undefined : schemaOfField(schema, name);
    const at = joinPath(path, name);
    if (inner !== undefined) {
      const value =
        given === undefined || (given === null && !inner.nullable) ? inner.default : given;
      if (value !== undefined) fields.push([name, prune(inner, value, at, unknown, depth + 1)]);
    } else if (given === undefined) continue;
    else if (isResourceField || keepsUnknown) fields.push([name, copyOf(given)]);
    else unknown.push(at);
  }
  return Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function schemaOfField(schema: Schema, name: string): Schema | undefined {
  const { properties = {}, additionalProperties: others } = schema;
  if (Object.hasOwn(properties, name)) return properties[name];
  return others === true ? {} : others || undefined;
}

export function joinPath(path: string, name: string): string {
  return path === '' ? name : `${path}.${name}`;
}
