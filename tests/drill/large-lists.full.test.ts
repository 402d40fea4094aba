// A List can have more values than the YAML parser allows in one document.
import { expect, test } from 'vitest';
import { VALUES_MAX } from '../../labs/cluster/encoding/yaml/value.ts';
import { readDocuments, type Contents } from '../../labs/drill/manifests/documents.ts';

const read = (text: string): Contents =>
  readDocuments([{ name: 'a.yaml', bytes: new TextEncoder().encode(text) }]);
const values = `[${'a,'.repeat(VALUES_MAX / 2)}]`;
const item = (name: string, indent = ''): string =>
  `- metadata: {name: ${name}}\n  args:\n  - ${values}\n`.replaceAll(/^(?=.)/gm, indent);

test.for(['', '  '])('a long List with the indent "%s" is read', (indent) => {
  const items = `${item('a', indent)}# The second pod\n${item('b', indent)}`;
  const { found } = read(`apiVersion: v1\nitems:\n\n${items}kind: PodList\n`);
  expect(found.map(({ fields: { kind, metadata } }) => [kind, metadata])).toEqual([
    ['Pod', { name: 'a' }],
    ['Pod', { name: 'b' }],
  ]);
});

test.for([
  `items: [${values}, ${values}]`,
  `items:\n${item('&name a')}${item('b')}${item('*name')}`,
])('document %#, which can’t be split, isn’t called invalid', (items) => {
  expect(() => read(`kind: List\n${items}`)).toThrow('a.yaml:1: This YAML document is too large');
});
