import { describe, expect, it } from 'vitest';
import { keysBetween } from '../../../../src/lab/terminal/screen-keyboard.ts';

describe('an edit by a phone’s keyboard', () => {
  it.each([
    ['', 'd', 'd'],
    ['date', 'date ', ' '],
    ['date', 'dat', '\x7f'],
    // Autocorrect replaced the word.
    ['kubectl gte', 'kubectl get', '\x7f\x7fet'],
    ['a 😀', 'a ', '\x7f'],
    ['ls', 'ls\n', '\r'],
    ['ls', 'ls', ''],
  ])('from %j to %j is sent as keystrokes', (before, after, keys) => {
    expect(keysBetween(before, after)).toBe(keys);
  });
});
