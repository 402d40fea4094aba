import { expect, test } from 'vitest';
import { makeMachine, runBash } from './run.ts';

test('escaped UTF-8 byte sequences are decoded into characters', () => {
  const outputOf = (line: string): string => runBash(line, makeMachine()).out;
  expect(outputOf(String.raw`printf 'caf\xc3\xa9 \303\251 \x41\102'`)).toBe('café é AB');
  expect(outputOf(String.raw`echo -e '\xe2\x82\xac \0303\0251 \\x41'`)).toBe('€ é \\x41\n');
  expect(outputOf(String.raw`printf '\xef\xbb\xbfa'`)).toBe('\ufeffa');
  expect(outputOf(String.raw`printf '\xef\xbb\xbfa' | base64 | base64 -d`)).toBe('\ufeffa');
});
