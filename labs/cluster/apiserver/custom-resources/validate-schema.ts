import {
  forbiddenField,
  invalidValue,
  isSame,
  required,
  unsupported,
  type FieldError,
  type Schema,
} from '../../api/index.ts';
import { checkPattern } from './pattern.ts';
import { prune } from './prune.ts';
import { checkValue } from './validate-value.ts';

const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const LIST_TYPES = ['atomic', 'set', 'map'];
const INT_OR_STRING = [{ type: 'integer' }, { type: 'string' }];

/** A schema's position: the root, a field, an array's items, or a junctor such as `anyOf`. */
type Level = 'root' | 'field' | 'item' | 'junctor';

const MUST_HAVE_TYPE = {
  root: 'must not be empty at the root',
  field: 'must not be empty for specified object fields',
  item: 'must not be empty for specified array items',
};

/** Yields a schema and then all its nested schemas. */
export function* schemasIn(
  schema: Schema,
  path: string,
  level: Level = 'root',
): Generator<readonly [Schema, string, Level]> {
  yield [schema, path, level];
  const below = (own: Level): Level => (level === 'junctor' ? level : own);
  const { properties = {}, additionalProperties: others, items, not } = schema;
  for (const [name, inner] of Object.entries(properties)) {
    yield* schemasIn(inner, `${path}.properties[${name}]`, below('field'));
  }
  if (typeof others === 'object') {
    yield* schemasIn(others, `${path}.additionalProperties`, below('field'));
  }
  if (items) yield* schemasIn(items, `${path}.items`, below('item'));
  if (not) yield* schemasIn(not, `${path}.not`, 'junctor');
  for (const junctor of ['allOf', 'anyOf', 'oneOf'] as const) {
    for (const [at, inner] of (schema[junctor] ?? []).entries()) {
      yield* schemasIn(inner, `${path}.${junctor}[${at}]`, 'junctor');
    }
  }
}

/**
 * Checks that a schema is structural, and that its defaults satisfy it. Unlike upstream, `anyOf`
 * and the other junctors may name a field that the enclosing schema doesn't have.
 *
 * Source: apiextensions-apiserver pkg/apiserver/schema, pkg/apis/apiextensions/validation
 */
export function checkSchema(root: Schema, rootPath: string): FieldError[] {
  const all = [...schemasIn(root, rootPath)];
  // `anyOf` may specify types only in the standard int-or-string pattern.
  const exempt = new Set(
    all.flatMap(([{ anyOf }]) => (isSame(anyOf, INT_OR_STRING) ? anyOf! : [])),
  );
  const errors = all.flatMap(([schema, path, level]) => {
    if (exempt.has(schema)) return [];
    return [
      ...checkKeywords(schema, path),
      ...(level === 'junctor' ? checkInJunctor(schema, path) : checkStructure(schema, path, level)),
    ];
  });
  const metadata = Object.keys(root.properties?.['metadata']?.properties ?? {});
  if (metadata.some((name) => name !== 'name' && name !== 'generateName')) {
    const why =
      'must not specify anything other than name and generateName, ' +
      'but metadata is implicitly specified';
    errors.push(forbiddenField(`${rootPath}.properties[metadata]`, why));
  }
  return errors.length > 0 ? errors : all.flatMap(([schema, path]) => checkDefault(schema, path));
}

function checkKeywords(schema: Schema, path: string): FieldError[] {
  const { type, pattern, properties = {}, additionalProperties: others } = schema;
  const errors: FieldError[] = [];
  if (type && !TYPES.includes(type)) errors.push(unsupported(`${path}.type`, type, TYPES));
  if (schema.$ref !== undefined)
    errors.push(forbiddenField(`${path}.$ref`, '$ref is not supported'));
  if (schema.uniqueItems) {
    const why = 'uniqueItems cannot be set to true since the runtime complexity becomes quadratic';
    errors.push(forbiddenField(`${path}.uniqueItems`, why));
  }
  if (others !== undefined && others !== true && Object.keys(properties).length > 0) {
    const why = 'additionalProperties and properties are mutual exclusive';
    errors.push(forbiddenField(`${path}.additionalProperties`, why));
  }
  const listType = schema['x-kubernetes-list-type'];
  if (listType !== undefined && !LIST_TYPES.includes(listType)) {
    errors.push(unsupported(`${path}.x-kubernetes-list-type`, listType, LIST_TYPES));
  }
  if (schema['x-kubernetes-preserve-unknown-fields'] === false) {
    const at = `${path}.x-kubernetes-preserve-unknown-fields`;
    errors.push(invalidValue(at, false, 'must be true or undefined'));
  }
  const problem = pattern ? checkPattern(pattern) : undefined;
  if (problem !== undefined) {
    const why = `must be a valid regular expression, but isn't: ${problem}`;
    errors.push(invalidValue(`${path}.pattern`, pattern, why));
  }
  return errors;
}

function checkInJunctor(schema: Schema, path: string): FieldError[] {
  const rules: [field: string, isSet: boolean, wanted: string][] = [
    ['additionalProperties', schema.additionalProperties !== undefined, 'undefined'],
    ['default', schema.default !== undefined, 'undefined'],
    ['description', Boolean(schema.description), 'empty'],
    ['nullable', Boolean(schema.nullable), 'false'],
    ['type', Boolean(schema.type), 'empty'],
  ];
  return rules.flatMap(([field, isSet, wanted]) =>
    isSet ? [forbiddenField(`${path}.${field}`, `must be ${wanted} to be structural`)] : [],
  );
}

function checkStructure(schema: Schema, path: string, level: keyof typeof MUST_HAVE_TYPE) {
  const { type } = schema;
  const mayLackType =
    schema['x-kubernetes-int-or-string'] || schema['x-kubernetes-preserve-unknown-fields'];
  if (!type) return mayLackType ? [] : [required(`${path}.type`, MUST_HAVE_TYPE[level])];
  if (level === 'root' && type !== 'object') {
    return [invalidValue(`${path}.type`, type, 'must be object at the root')];
  }
  if (type === 'array' && !schema.items) return [required(`${path}.items`, 'must be specified')];
  return schema['x-kubernetes-list-type'] === 'map' ? checkMapKeys(schema, path) : [];
}

function checkMapKeys(schema: Schema, path: string): FieldError[] {
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  if (keys.length === 0) {
    const why = 'must not be empty if x-kubernetes-list-type is map';
    return [required(`${path}.x-kubernetes-list-map-keys`, why)];
  }
  const { properties = {}, required: needed = [] } = schema.items ?? {};
  const why =
    'this property is in x-kubernetes-list-map-keys, ' +
    'so it must have a default or be a required property';
  return keys
    .filter((key) => !needed.includes(key) && properties[key]?.default === undefined)
    .map((key) => required(`${path}.items.properties[${key}].default`, why));
}

function checkDefault(schema: Schema, path: string): FieldError[] {
  if (schema.default === undefined) return [];
  const unknown: string[] = [];
  const value = prune(schema, schema.default, '', unknown);
  const at = `${path}.default`;
  if (unknown.length > 0) return [invalidValue(at, schema.default, 'must not have unknown fields')];
  return checkValue(schema, value, '').map((error) => {
    return { ...error, field: /^(<nil>)?$/.test(error.field) ? at : `${at}.${error.field}` };
  });
}
