import type { Json } from '../../../labs/cluster/api/index.ts';
import type { Random } from '../../../labs/cluster/kernel/index.ts';

const DEPTH_MAX = 3;

/** Strings are built from pieces that a YAML writer has to quote, escape or indent with care. */
const PIECES: readonly (readonly string[])[] = [
  ['a', 'b c', 'é', '😀', 'x'.repeat(600)],
  ['\n', '\n', '\n\n', ' ', '  '],
  [...'-?:,[]{}#&*!|>\'"%@`\\=', '---', '...', '<<', ': ', ' #'],
  'true No y ~ null 0 1 08 0x1F 0X1f 0o7 0B1 _ . + - e3 .inf 1:30 2026-01-01'.split(' '),
  [...'\t\r\0\u001b\u007f\u0085\u009f\u00a0\u2028\u2029\u3000\ufeff\ufffe'],
];

/** Generates a JSON value for the YAML writer to print. */
export function generateValue(random: Random, depth = 0): Json {
  const repeat = <T>(make: () => T): T[] => Array.from({ length: random.int(0, 4) }, make);
  const nested = (): Json => generateValue(random, depth + 1);
  if (depth < DEPTH_MAX && random.chance(0.7 - depth * 0.15)) {
    if (random.chance(0.5)) return repeat(nested);
    return Object.fromEntries(repeat(() => [generateString(random), nested()]));
  }
  if (random.chance(0.85)) return generateString(random);
  return random.pick([0, -1, 1.5, 1e21, 1e-7, Number.MAX_SAFE_INTEGER, true, false, null]);
}

function generateString(random: Random): string {
  const pieces = [...random.pick(PIECES), ...random.pick(PIECES)];
  return Array.from({ length: random.int(0, 5) }, () => random.pick(pieces)).join('');
}
