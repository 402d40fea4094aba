import { expect, it } from 'vitest';
import { checkDuration, parseDuration } from '../../../labs/cluster/flags/index.ts';
import { HOUR, MINUTE, SECOND } from '../../../labs/cluster/kernel/index.ts';

it.each([
  ['1h30m', HOUR + 30 * MINUTE],
  ['30m1h', HOUR + 30 * MINUTE],
  ['500ms', 500_000],
  ['1.5s', 1_500_000],
  ['.5s', 500_000],
  ['1.s', SECOND],
  ['-1s', -SECOND],
  ['+1m0s', MINUTE],
  ['3µs', 3],
  ['3μs', 3],
  ['3us', 3],
  ['2000ns', 2],
  ['0', 0],
  ['-0', 0],
])('parses the duration %s as Go does', (text, us) => {
  expect(parseDuration(text)).toBe(us);
  expect(checkDuration(text)).toBeUndefined();
});

/** The errors are those of `time.ParseDuration` in Go 1.26. */
it.each([
  ['', 'time: invalid duration ""'],
  ['-', 'time: invalid duration "-"'],
  ['soon', 'time: invalid duration "soon"'],
  ['.s', 'time: invalid duration ".s"'],
  ['60', 'time: missing unit in duration "60"'],
  ['1h30', 'time: missing unit in duration "1h30"'],
  ['1d', 'time: unknown unit "d" in duration "1d"'],
  ['1 s', 'time: unknown unit " s" in duration "1 s"'],
  ['1toString', 'time: unknown unit "toString" in duration "1toString"'],
  ['3000000h', 'time: invalid duration "3000000h"'],
])('rejects the duration %j with Go’s error', (text, why) => {
  expect(parseDuration(text)).toBeUndefined();
  expect(checkDuration(text)).toBe(why);
});
