/* Which text the page proposes to scrub. scrub.full.test.ts has the replays that decide. */
import { expect, test } from 'vitest';
import type { RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { KEY_MASK, LETTER_MASK } from '../../../../labs/host/protocol/scrub.ts';
import { findErasures } from '../../../../src/lab/sharing/erased/find-erasures.ts';

/** The keys with `*` for each masked character, and `w` for one that stays a letter. */
function mask(keys: string, isAtPrompt: boolean, ran: string[] = []): string {
  const results = ran.map((line) => ({ machine: 'a', line, code: 0 }));
  const input = { type: 'type', terminal: 'a', text: keys } as const;
  const record: RecordedInput[] = [{ atUs: 0, input, results, ...(isAtPrompt && { isAtPrompt }) }];
  const masked = keys.split('');
  for (const { length, offset, text } of findErasures(record).flatMap(({ masks }) => masks)) {
    masked.fill('', offset, offset + length)[offset] = text;
  }
  return masked.join('').replaceAll(KEY_MASK, '*').replaceAll(LETTER_MASK, 'w');
}

test.each([
  ['Backspace', 'lsab\x7f\x7f\r', 'ls**\x7f\x7f\r'],
  ['Ctrl-U', 'a b\x05\x15ls\r', '***\x05\x15ls\r'],
  ['Ctrl-C', 'a b\x03ls\r', '***\x03ls\r'],
  ['Ctrl-W', 'ls a-b \x17\r', 'ls w*w \x17\r'],
  ['Ctrl-K', 'lsab\x1b[D\x1bOD\x0b\r', 'ls**\x1b[D\x1bOD\x0b\r'],
  ['Delete', 'als\x01\x1b[3~\r', '*ls\x01\x1b[3~\r'],
  ['Alt-Backspace', 'ls a-b\x1b\x7f\r', 'ls a-w\x1b\x7f\r'],
  ['a line from the history', 'ab\x1b[A\r', '**\x1b[A\r'],
  ['a cancelled search', '\x12ab\x07\r', '\x12**\x07\r'],
  ['a paste', '\x1b[200~a\rb\x1b[201~\x15', '\x1b[200~*\r*\x1b[201~\x15'],
  ['accents and emoji', 'e\u0301😀\x7f\x7f', '**\x7f\x7f'],
  ['an unclosed quote', 'ls\recho "ab\rc\x03', 'ls\r**** "**\r*\x03'],
])('at a prompt, masks what was erased by %s', (_, keys, expected) => {
  expect(mask(keys, true)).toBe(expected);
});

test.each([
  ['was entered', 'ls -l\r'],
  ['is still being typed', 'ls -l'],
  ['was yanked back', 'ab\x15ls\r\x19\r'],
  ['came back from the history', 'ab\x1b[A\x1b[B\r'],
  ['a search used', '\x12ab\r'],
  ['only lost its completion', 'kubectl get po\t\x7f\x7f\r'],
])('leaves text that %s', (_, keys) => {
  expect(mask(keys, true)).toBe(keys);
});

test('masks what was erased after a Tab that completed nothing', () => {
  expect(mask('ls ab\t\x7f\x7fc\r', true, ['ls c'])).toBe('ls **\t\x7f\x7fc\r');
});

test.each([
  ['before Ctrl-C', 'ab\x03', '**\x03'],
  ['in an editor', 'iab\x7f\x1b:wq\r', 'ia*\x7f\x1b:wq\r'],
  ['after vi’s last save', 'ia\x1b:w\rob\x1b:q!\r', 'ia\x1b:w\ro*\x1b:q!\r'],
  ['after nano’s last save', 'a\x0f\rb\x18n', 'a\x0f\r*\x18n'],
])('while a program runs, masks text that was dropped %s', (_, keys, expected) => {
  expect(mask(keys, false)).toBe(expected);
});
