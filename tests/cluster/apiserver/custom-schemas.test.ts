import { expect, it } from 'vitest';
import type { CustomResourceDefinition, Json, Schema } from '../../../labs/cluster/api/index.ts';
import { definitionRules } from '../../../labs/cluster/apiserver/custom-resources/definition-kind.ts';
import { prune } from '../../../labs/cluster/apiserver/custom-resources/prune.ts';
import { checkValue } from '../../../labs/cluster/apiserver/custom-resources/validate-value.ts';
import { cronTabVersion, definition } from './custom-resources.ts';

function review(json: object): string {
  const decoded = definitionRules.schema!.decode(json);
  if (typeof decoded === 'string') return decoded;
  const crd = decoded.value as CustomResourceDefinition;
  definitionRules.setDefaults!(crd);
  const errors = definitionRules.validate!(crd).map(({ field, text }) => `${field}: ${text}`);
  return [...decoded.unknown, ...errors, ...definitionRules.schema!.warningsOf!(crd)].join('\n');
}

function withField(field: object, name = 'a'): object {
  const openAPIV3Schema = { type: 'object', properties: { [name]: field } };
  return definition('CronTab', [{ ...cronTabVersion, schema: { openAPIV3Schema } }]);
}

const labelled = { type: 'object', properties: { labels: { type: 'object' } } };
const list = { type: 'array', items: labelled, 'x-kubernetes-list-map-keys': ['labels'] };

it('accepts a valid definition', () => expect(review(definition('CronTab'))).toBe(''));

it('accepts the int-or-string pair that generated definitions use', () => {
  const anyOf = [{ type: 'integer' }, { type: 'string' }];
  expect(review(withField({ anyOf, 'x-kubernetes-int-or-string': true }))).toBe('');
});

it.each<[object, string]>([
  [{}, 'spec.group: Required value'],
  [{ spec: { versions: 'v1' } }, 'cannot unmarshal string into Go struct field'],
  [{ spec: { versions: [null] } }, 'cannot unmarshal null'],
  [{ ...definition('A'), metadata: { name: 'a' } }, 'must be spec.names.plural+"."+spec.group'],
  [definition('A', []), 'exactly one version marked as storage version'],
  [definition('A', [{ name: 'v1', served: true, storage: true }]), 'schemas are required'],
  [withField({}), 'spec.validation.openAPIV3Schema.properties[a].type: Required value'],
  [withField({ type: 'string', oneOf: [{ type: 'string' }] }), 'must be empty to be structural'],
  [withField(labelled, 'metadata'), 'must not specify anything other than name and generateName'],
  [withField({ ...list, 'x-kubernetes-list-type': 'Map' }), 'Unsupported value: "Map"'],
  [withField({ ...list, 'x-kubernetes-list-type': 'map' }), 'a default or be a required property'],
  [withField({ 'x-kubernetes-preserve-unknown-fields': false }), 'must be true or undefined'],
  [
    definition('A', [{ ...cronTabVersion, selectableFields: [{ jsonPath: '.spec.typo' }] }]),
    'does not refer to a valid field',
  ],
  [withField({ type: 'int' }), 'Unsupported value: "int"'],
  [withField({ type: 'array' }), 'properties[a].items: Required value: must be specified'],
  [withField({ type: 'string', minLenght: 1 }), 'openAPIV3Schema.properties.a.minLenght'],
  [withField({ type: 'integer', default: 'x' }), 'properties[a].default: Invalid value: "string"'],
  [withField({ type: 'string', pattern: '(?=a)' }), 'must be a valid regular expression'],
  [withField({ type: 'string', pattern: '((a{1000}){1000}){1000}' }), 'invalid repeat count'],
  [withField({ type: 'string', pattern: 'a'.repeat(5000) }), 'lab limit: 4,096 characters'],
  [withField({ type: 'string', 'x-kubernetes-validations': [{ rule: 'x' }] }), 'CEL rules are not'],
])('rejects invalid CRD number %# with the reason', (json, problem) => {
  expect(review(json)).toContain(problem);
});

it.each<[Schema, Json, Json, string]>([
  [{ type: 'integer' }, 1, 1.5, 'a in body must be of type integer: "number"'],
  [{ 'x-kubernetes-int-or-string': true }, '5%', true, 'must be of type integer,string'],
  [{ minimum: 1 }, 1, 0, 'a in body should be greater than or equal to 1'],
  [{ maximum: 1, exclusiveMaximum: true }, 0, 1, 'should be less than 1'],
  [{ multipleOf: 0.1 }, 0.3, 0.35, 'should be a multiple of 0.1'],
  [{ enum: ['x', 'y'] }, 'x', 'z', 'Unsupported value: "z": supported values: "x", "y"'],
  [{ maxLength: 1 }, '😀', 'ab', 'Too long'],
  [{ format: 'date-time' }, '2026-01-01T00:00:00Z', 'now', 'must be of type date-time: "now"'],
  [{ pattern: '^(a+)+$' }, 'aaa', `${'a'.repeat(5000)}b`, 'should match'],
  [{ required: ['b'] }, { b: 1 }, {}, 'Required value'],
  [{ maxItems: 2 }, [1, 2], [1, 2, 3], 'Too many: 3: must have at most 2 items'],
  [{ 'x-kubernetes-list-type': 'set' }, [1, 2], [1, 1], 'Duplicate value: 1'],
  [{ oneOf: [{ required: ['b'] }, { required: ['c'] }] }, { b: 1 }, { b: 1, c: 1 }, 'Found 2'],
])(
  'accepts a valid value and rejects an invalid one for the schema %j',
  (schema, good, bad, problem) => {
    expect(checkValue(schema, good, 'a')).toEqual([]);
    expect(checkValue(schema, bad, 'a')[0]?.text).toContain(problem);
    expect(checkValue(schema, bad, 'a', bad)).toEqual([]);
  },
);

it('refuses a pattern match that could take too long', () => {
  expect(() => checkValue({ pattern: 'a{1000}b' }, 'a'.repeat(20_000), 'a')).toThrow('lab limit');
});

it('prunes unknown fields and nulls, and fills in defaults', () => {
  const properties: Record<string, Schema> = {
    free: { 'x-kubernetes-preserve-unknown-fields': true },
    nested: { default: {}, properties: { size: { default: 1 } } },
    nullable: { nullable: true, default: 1 },
    plain: { type: 'string' },
  };
  const unknown: string[] = [];
  const sent = { free: { a: 1 }, nullable: null, plain: null, constructor: 1 };
  const kept = { free: { a: 1 }, nested: { size: 1 }, nullable: null };
  expect(prune({ properties }, sent, '', unknown)).toEqual(kept);
  expect(unknown).toEqual(['constructor']);
});
