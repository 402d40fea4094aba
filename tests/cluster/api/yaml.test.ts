import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseDocuments, parseOneYaml } from '../../../labs/cluster/encoding/yaml/yaml.ts';
import { formatYaml } from '../../../labs/shell/kubectl/printers/yaml.ts';
import { sampled } from '../../sampling.ts';

const INPUTS = sampled(200_000, { ci: 1_000, deep: 30_000 }).length;

const manifest = `apiVersion: v1
kind: Pod
metadata: &meta
  name: "x"
  labels: {a: 'b', c: [1, 2]}
---
spec:
  <<: *meta
  containers:
  - name: c
    command: ["sh", "-c", "true"]
    args:
    - |
      text
`;

test('a truncated or corrupted manifest either parses or gives a parse error', () => {
  const odd = fc.constantFrom(
    '&a *a',
    '*meta',
    '!!set',
    '\t',
    '"',
    '{',
    '? ',
    '- ',
    ': ',
    '%',
    '\0',
  );
  const place = fc.nat(manifest.length);
  fc.assert(
    fc.property(place, place, odd, (length, at, text) => {
      const { fault, values } = parseDocuments(
        `${manifest.slice(0, at)}${text}${manifest.slice(at)}`.slice(0, length),
      );
      expect(fault ?? 'yaml: ').toMatch(
        /yaml: |^invalid Yaml|^json: |^unexpected EOF$|to JSON: unsupported map key/,
      );
      expect(JSON.parse(JSON.stringify(values))).toEqual(values);
    }),
    { numRuns: INPUTS },
  );
});

test('rejects recursive aliases and excessive alias expansion', () => {
  expect(parseOneYaml('a: &a [*a]')).toBe("yaml: anchor 'a' value contains itself");
  const levels = Array.from({ length: 9 }, (_, at) => {
    return `l${at + 1}: &l${at + 1} [${Array(9).fill(`*l${at}`).join(', ')}]`;
  });
  const laughs = ['l0: &l0 ha', ...levels].join('\n');
  expect(parseOneYaml(laughs)).toBe('yaml: document contains excessive aliasing');
  expect(parseDocuments('day: 2026-11-02')).toEqual({ values: [{ day: '2026-11-02' }] });
});

/** Common paste mistakes, with the errors from `kubectl label --local -f` (v1.32). */
const refusals: readonly (readonly [text: string, why: string])[] = [
  ['a:\n\tb: c', 'line 2: found character that cannot start any token'],
  ['a:\n  b: c\n\td: e', 'line 3: found a tab character that violates indentation'],
  ['a: 1\nb: c: d', 'line 2: mapping values are not allowed in this context'],
  ['a:\n  b: c\n   d: e', 'line 3: mapping values are not allowed in this context'],
  ['a:\n    b: c\n  d: e', 'line 2: did not find expected key'],
  ['a: 1\nb: "c"d', 'line 1: did not find expected key'],
  ["a: 1\nb: 'it's'", 'line 1: did not find expected key'],
  ['a: 1\nb: "c\n', 'line 3: found unexpected end of stream'],
  ['a: 1\nb: [c, d\n', "line 2: did not find expected ',' or ']'"],
  ['a: 1\nb: {c: d\n', "line 2: did not find expected ',' or '}'"],
  ['a: 1\nb: @c', 'line 2: found character that cannot start any token'],
  ['a: 1\nb: - c', 'line 2: block sequence entries are not allowed in this context'],
  ['a: 1\nb\n', "line 3: could not find expected ':'"],
  ['a: 1\nb: "\\d"', 'line 2: found unknown escape character'],
  ['a: 1\nb: *c', "unknown anchor 'c' referenced"],
  ['a: 1\nb:\n  {{- toYaml .c | nindent 2 }}', 'line 2: did not find expected node content'],
  [
    'a: {{ .Values.a }}',
    'invalid map key: map[interface {}]interface {}{".Values.a":interface {}(nil)}',
  ],
];

test.each(refusals)('%j is rejected with go-yaml’s error', (text, why) => {
  expect(parseOneYaml(text)).toBe(`yaml: ${why}`);
});

test('plain scalars resolve as in YAML 1.1', () => {
  const sample =
    '[yes, off, y, ~, 0400, 0o17, 089, 1_000, 0x1F, 0b11, 1e3, .5, 12:30, 2026-01-01, -1]';
  const meant = [
    true,
    false,
    true,
    null,
    256,
    15,
    89,
    1000,
    31,
    3,
    1000,
    0.5,
    '12:30',
    '2026-01-01',
  ];
  expect(parseOneYaml(sample)).toEqual({ value: [...meant, -1] });
  expect(parseOneYaml('["yes", \'0400\', !!str 0400]')).toEqual({ value: ['yes', '0400', '0400'] });
});

test('documents are parsed in order, up to the first invalid one', () => {
  const text = '---\n# none\n---\na: 1\na: 2\n--- # next\nb: |\r\n  c\r\n';
  expect(parseDocuments(text)).toEqual({ values: [{ a: 2 }, { b: 'c\n' }] });
  expect(parseDocuments('a: 1\n---\nb: 1\nc: d: e\n---\nf: 1')).toEqual({
    values: [{ a: 1 }],
    fault:
      'error converting YAML to JSON: yaml: line 2: mapping values are not allowed in this context',
  });
  const fault = 'invalid Yaml document separator: b: 1';
  expect(parseDocuments('a: 1\n--- b: 1')).toEqual({ values: [], fault });
});

test('input starting with a brace parses as JSON or YAML, and errors come from JSON', () => {
  expect(parseDocuments('{"a":1}\n{"a":2}')).toEqual({ values: [{ a: 1 }, { a: 2 }] });
  expect(parseDocuments('{"a":1}\n---\na: 2')).toEqual({ values: [{ a: 1 }, { a: 2 }] });
  expect(parseDocuments('{a: 1, b: [2,]}\n---\n{c: 3}')).toEqual({
    values: [{ a: 1, b: [2] }, { c: 3 }],
  });
  const faults = {
    '{{a}}: b': "json: offset 2: invalid character '{' looking for beginning of object key string",
    '{"a":1}},': "json: offset 8: invalid character '}' looking for beginning of value",
    '{"a":[1 2}': "json: offset 9: invalid character '2' after array element",
    '{"é":tru, "b" "c"}': "json: offset 10: invalid character ',' in literal true (expecting 'e')",
    '{"a":"b': 'unexpected EOF',
  };
  for (const [text, sample] of Object.entries(faults))
    expect(parseDocuments(text).fault).toBe(sample);
});

/** Each result was checked with `kubectl label --local -f` (v1.34). */
const splits: readonly (readonly [what: string, text: string, values: readonly unknown[]])[] = [
  ['a block scalar before ---', 'a: |\n  x\n---\nb: >\n  z\n---\n', [{ a: 'x\n' }, { b: 'z\n' }]],
  ['kept blank lines before ---', 'a: |+\n  x\n\n---\nb: 1', [{ a: 'x\n\n' }, { b: 1 }]],
  ['a block scalar with no final newline', 'a: |\n  x', [{ a: 'x\n' }]],
  ['a document after ... with no ---', 'a: 1\n...\nb: 2\n', [{ a: 1 }]],
  ['a comment that touches ---', 'a: 1\n---#c\nb: 2\n', [{ a: 1 }, { b: 2 }]],
  ['a JSON stream after a byte order mark', '\ufeff{"a":1}\n{"b":2}\n', [{ a: 1 }, { b: 2 }]],
  ['a byte order mark inside a document', 'a: 1\n\ufeffb: 2\n', [{ a: 1, '\ufeffb': 2 }]],
  ['a merge after a key that it also has', 'a: {p: 2, <<: {p: 1}}', [{ a: { p: 1 } }]],
  ['unusual floats', 'a: [1234e567, .5_0, ._5]', [{ a: ['1234e567', 0.5, '._5'] }]],
];

test.each(splits)('%s is read as kubectl reads it', (_, text, values) => {
  expect(parseDocuments(text)).toEqual({ values });
});

test.each([
  ['\n...\n', 'line 1: did not find expected node content'],
  ['%YAML 1.1\n---\na: 1\n', 'line 1: did not find expected <document start>'],
  ['a: "\\/"', 'found unknown escape character'],
])('%j is valid YAML 1.2, but kubectl refuses it', (text, why) => {
  expect(parseDocuments(text).fault).toBe(`error converting YAML to JSON: yaml: ${why}`);
});

test('parseOneYaml reads only the first document, and adds no final newline', () => {
  expect(parseOneYaml('a: |\n  x\n---\nb: 1\n')).toEqual({ value: { a: 'x\n' } });
  expect(parseOneYaml('a: |\n  x')).toEqual({ value: { a: 'x' } });
});

test('a multi-line string in a list is printed as kubectl prints it', () => {
  expect(formatYaml({ args: ['a\nb\n', ' a\nb'] })).toBe(
    'args:\n- |\n  a\n  b\n- |2-\n   a\n  b\n',
  );
});
