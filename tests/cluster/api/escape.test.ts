import { expect, test } from 'vitest';
import { escapeUrl } from '../../../labs/cluster/api/index.ts';

test('a lone UTF-16 surrogate is escaped as the replacement character', () => {
  expect(escapeUrl('a\ud800b 😀')).toBe('a%EF%BF%BDb%20%F0%9F%98%80');
});
