import { expect, test } from 'vitest';
import { formatList } from '../../../src/ui/format-list.ts';
import { plural } from '../../../src/ui/plural.ts';

test('only a count of one takes the singular', () => {
  expect([0, 1, 2].map((count) => plural(count, 'pod'))).toEqual(['0 pods', '1 pod', '2 pods']);
});

test('a plural can be irregular', () => {
  expect([1, 2].map((count) => plural(count, 'pod is', 'pods are'))).toEqual([
    '1 pod is',
    '2 pods are',
  ]);
});

test.each([
  [[], '', ''],
  [['a'], 'a', 'a'],
  [['a', 'b'], 'a and b', 'a and b'],
  [['a', 'b', 'c'], 'a, b and c', 'a, b, and c'],
])('%j is listed as “%s”', (items, plain, withComma) => {
  expect(formatList(items)).toBe(plain);
  expect(formatList(items, { hasSerialComma: true })).toBe(withComma);
});
