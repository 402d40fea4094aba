import {
  isFields,
  type Decoded,
  type Json,
  type KubeObject,
  type Schema,
} from '../../api/index.ts';
import { decodeCustom, joinPath, schemaOfField } from './prune.ts';
import { typeOf } from './validate-value.ts';

const text: Schema = { type: 'string' };
const flag: Schema = { type: 'boolean' };
const integer: Schema = { type: 'integer' };
const number: Schema = { type: 'number' };
const anything: Schema = { 'x-kubernetes-preserve-unknown-fields': true, nullable: true };
/**
 * Required fields default to Go's zero value, so validation reports a missing one without throwing.
 */
const neededText: Schema = { ...text, default: '' };
const neededFlag: Schema = { ...flag, default: false };

const listOf = (items: Schema): Schema => ({ type: 'array', items });
const struct = (properties: Record<string, Schema>): Schema => ({ type: 'object', properties });
const each = (names: string, schema: Schema): Record<string, Schema> =>
  Object.fromEntries(names.split(' ').map((name) => [name, schema]));

/** Describes a CRD's `openAPIV3Schema` field. The recursive properties are added further down. */
const schemaProps = struct({
  ...each('id $schema $ref description type format title pattern', text),
  ...each('x-kubernetes-list-type x-kubernetes-map-type', text),
  ...each('minimum maximum multipleOf', number),
  ...each('minLength maxLength minItems maxItems minProperties maxProperties', integer),
  ...each('exclusiveMinimum exclusiveMaximum uniqueItems nullable', flag),
  ...each('x-kubernetes-preserve-unknown-fields x-kubernetes-embedded-resource', flag),
  ...each('default example externalDocs', { ...anything, nullable: false }),
  ...each('required x-kubernetes-list-map-keys', listOf(text)),
  ...each('enum x-kubernetes-validations', listOf(anything)),
  'x-kubernetes-int-or-string': flag,
});
Object.assign(schemaProps.properties!, {
  ...each('items not', schemaProps),
  ...each('allOf anyOf oneOf', listOf(schemaProps)),
  properties: { type: 'object', additionalProperties: { ...schemaProps, default: {} } },
  additionalProperties: { ...schemaProps, type: 'object,boolean' },
});

const names = struct({
  ...each('plural kind', neededText),
  ...each('singular listKind', text),
  ...each('shortNames categories', listOf(text)),
});

const version = struct({
  name: neededText,
  ...each('served storage', neededFlag),
  deprecated: flag,
  deprecationWarning: text,
  schema: struct({ openAPIV3Schema: schemaProps }),
  subresources: struct({
    status: struct({}),
    scale: struct({
      ...each('specReplicasPath statusReplicasPath', neededText),
      labelSelectorPath: text,
    }),
  }),
  additionalPrinterColumns: listOf(
    struct({
      ...each('name type jsonPath', neededText),
      ...each('format description', text),
      priority: integer,
    }),
  ),
  selectableFields: listOf(struct({ jsonPath: neededText })),
});

const spec = struct({
  ...each('group scope', neededText),
  names: { ...names, default: {} },
  versions: { ...listOf(version), default: [] },
  conversion: { ...struct({ strategy: text, webhook: anything }), default: { strategy: 'None' } },
  preserveUnknownFields: flag,
});

const condition = struct({
  ...each('type status reason message lastTransitionTime', text),
  observedGeneration: integer,
});

/** The fields of a CustomResourceDefinition. Its Go type isn't part of k8s.io/api. */
const definitionSchema: Schema = {
  description: 'A CustomResourceDefinition adds a resource type to the API server.',
  ...struct({
    spec: { ...spec, default: {}, description: 'The names, scope and versions of the resource.' },
    status: {
      description: 'Whether the API server serves the resource yet.',
      ...struct({
        acceptedNames: names,
        conditions: listOf(condition),
        storedVersions: listOf(text),
        observedGeneration: integer,
      }),
    },
  }),
};

/** `definitionSchema` without its cycle, so that it can be published as JSON. */
export const definitionOutline = JSON.parse(
  JSON.stringify(definitionSchema, (_key, value: unknown) => {
    return value === schemaProps ? { type: 'object' } : value;
  }),
) as Schema;

/**
 * Decodes a CRD. A wrong type fails here, whereas in a custom resource it fails validation later.
 */
export function decodeDefinition(json: unknown): Decoded<Partial<KubeObject>> | string {
  const decoded = decodeCustom(definitionSchema, json);
  if (typeof decoded === 'string') return decoded;
  return findMismatch(definitionSchema, decoded.value as Json, '') ?? decoded;
}

const goTypes: Readonly<Record<string, string>> = {
  boolean: 'bool',
  integer: 'int64',
  number: 'float64',
};

function findMismatch(schema: Schema, value: Json, path: string): string | undefined {
  const { type } = schema;
  if (type === undefined) return undefined;
  const found = typeOf(value);
  if (!type.split(',').includes(found) && !(type === 'number' && found === 'integer')) {
    const what = { integer: 'number', boolean: 'bool' }[found] ?? found;
    const field = `Go struct field CustomResourceDefinition.${path}`;
    return `json: cannot unmarshal ${what} into ${field} of type ${goTypes[type] ?? type}`;
  }
  if (!isFields(value) && !Array.isArray(value)) return undefined;
  for (const [name, inner] of Object.entries(value)) {
    const mismatch = Array.isArray(value)
      ? findMismatch(schema.items ?? {}, inner, path)
      : findMismatch(schemaOfField(schema, name) ?? {}, inner, joinPath(path, name));
    if (mismatch !== undefined) return mismatch;
  }
  return undefined;
}
