import { describe, expect, it } from 'vitest';
import { keysBetween } from '../../src/components/lab/terminal/screen-keyboard.ts';

describe("what a phone's keyboard writes", () => {
  it.each([
    ['', 'd', 'd'],
    ['date', 'date ', ' '],
    ['date', 'dat', '\x7f'],
    // Autocorrect replaced the word.
    ['kubectl gte', 'kubectl get', '\x7f\x7fet'],
    ['a 😀', 'a ', '\x7f'],
    ['ls', 'ls\n', '\r'],
    ['ls', 'ls', ''],
  ])('goes out as keys: %j, then %j', (before, after, keys) => {
    expect(keysBetween(before, after)).toBe(keys);
  });
});
