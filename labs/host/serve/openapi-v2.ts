import { describeApi, type Document, type Operation, type Schema } from './openapi.ts';

const PROTOBUF = 'application/com.github.proto-openapi.spec.v2.v1.0+protobuf';

/**
 * The whole API as one Swagger 2.0 document. kubectl requests it in protobuf, as a fallback for
 * anything missing from OpenAPI v3, such as a `List`.
 *
 * Custom resources are left out, so kubectl doesn't validate those inside a `List`.
 */
export function describeApiV2(accept: string): { type: string; body: string | Buffer } {
  swagger ??= makeSwagger();
  if (!accept.includes('proto-openapi')) {
    return { type: 'application/json', body: JSON.stringify(swagger) };
  }
  return { type: PROTOBUF, body: (encoded ??= encodeSwagger(swagger)) };
}

type Swagger = ReturnType<typeof makeSwagger>;

let swagger: Swagger | undefined;
let encoded: Buffer | undefined;

function makeSwagger() {
  const groups = Object.keys(describeApi('/openapi/v3')!.paths);
  const all = groups.flatMap((group) => describeApi(`/openapi/v3/${group}`) ?? []) as Document[];
  const paths = Object.fromEntries(all.flatMap((one) => Object.entries(one.paths)));
  const schemas = Object.fromEntries(all.flatMap((one) => Object.entries(one.components.schemas)));
  return {
    swagger: '2.0',
    info: all[0]!.info,
    paths: mapValues(paths, (methods) => mapValues(methods, toV2Operation)),
    definitions: mapValues(schemas, toV2Schema),
  };
}

function mapValues<T, U>(map: Readonly<Record<string, T>>, change: (value: T) => U) {
  return Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(value)]));
}

function toV2Operation({ parameters = [], requestBody, ...extensions }: Operation) {
  return {
    consumes: Object.keys(requestBody?.content ?? { '*/*': {} }),
    parameters: parameters.map(({ name }) => ({ name, in: 'query', type: 'string' })),
    ...extensions,
  };
}

/**
 * Converts an OpenAPI v3 schema to Swagger 2.0. Swagger has no `oneOf`, so quantities become
 * strings. A `$ref` needs no `allOf` wrapper to have a description beside it.
 */
function toV2Schema(schema: Schema): Schema {
  const { additionalProperties, allOf, enum: _words, items, oneOf, properties, ...rest } = schema;
  const target = allOf?.[0]?.$ref;
  return {
    ...rest,
    ...(target && { $ref: target.replace('components/schemas', 'definitions') }),
    ...(oneOf && { type: 'string' }),
    ...(items && { items: toV2Schema(items) }),
    ...(additionalProperties && { additionalProperties: toV2Schema(additionalProperties) }),
    ...(properties && { properties: mapValues(properties, toV2Schema) }),
  };
}

type Part = Buffer | string | undefined;

/** Encodes a length-delimited protobuf field, or nothing if every part is undefined. */
function field(number: number, ...parts: readonly Part[]): Buffer {
  const present = parts.filter((part) => part !== undefined);
  if (present.length === 0) return Buffer.alloc(0);
  const bytes = Buffer.concat(present.map((part) => Buffer.from(part)));
  return Buffer.concat([varint(number * 8 + 2), varint(bytes.length), bytes]);
}

function varint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 0x80; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Buffer.from([...bytes, rest]);
}

/** Encodes a map as a repeated protobuf field of name-value pairs. */
function named<T>(number: number, map: Readonly<Record<string, T>>, encode: (value: T) => Buffer) {
  const entries = Object.entries(map);
  return Buffer.concat(
    entries.map(([name, value]) => field(number, field(1, name), field(2, encode(value)))),
  );
}

/** Encodes the `x-` extensions. Their values must be YAML, so JSON, a subset of YAML, works. */
function encodeExtensions(number: number, object: object): Buffer {
  const extensions = Object.entries(object).filter(([key]) => key.startsWith('x-'));
  return named(number, Object.fromEntries(extensions), (value) => field(2, JSON.stringify(value)));
}

/** Source: google/gnostic-models openapiv2/OpenAPIv2.proto, for all field numbers below */
function encodeSwagger({ definitions, info, paths, swagger: version }: Swagger): Buffer {
  const numbers: Readonly<Record<string, number>> = { get: 2, post: 4, patch: 8 };
  const encodePath = (methods: Swagger['paths'][string]): Buffer =>
    Buffer.concat(
      Object.entries(methods).map(([name, one]) => field(numbers[name]!, encodeOperation(one))),
    );
  return Buffer.concat([
    field(1, version),
    field(2, field(1, info.title), field(2, info.version)),
    field(8, named(2, paths, encodePath)),
    field(9, named(1, definitions, encodeSchema)),
  ]);
}

function encodeOperation(operation: ReturnType<typeof toV2Operation>): Buffer {
  const parameters = operation.parameters.map(({ in: place, name, type }) => {
    const query = field(3, field(2, place), field(4, name), field(6, type));
    return field(8, field(1, field(2, query)));
  });
  const consumes = operation.consumes.map((type) => field(7, type));
  return Buffer.concat([...consumes, ...parameters, encodeExtensions(13, operation)]);
}

function encodeSchema(schema: Schema): Buffer {
  const { additionalProperties: values, items, properties, required = [], type } = schema;
  return Buffer.concat([
    field(1, schema.$ref),
    field(2, schema.format),
    field(4, schema.description),
    ...required.map((name) => field(19, name)),
    field(21, values && field(1, encodeSchema(values))),
    field(22, type && field(1, type)),
    field(23, items && field(1, encodeSchema(items))),
    field(25, properties && named(1, properties, encodeSchema)),
    encodeExtensions(31, schema),
  ]);
}
