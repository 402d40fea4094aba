import { expect, test } from 'vitest';
import { formatEarlier } from '../../../../src/lab/history/format-earlier.ts';
import type { Mark } from '../../../../src/ui/strips/strip.ts';

const SECOND_US = 1_000_000;

test.each([
  [['cp-1 off', 'cp-1 on'], 'Earlier, before “cp-1 on”'],
  [['cp-1 off', 'curl'], 'Earlier, at 00:15'],
  [['iptables changed', 'iptables changed'], 'Earlier, at 00:15'],
])('between %j, the picture is tagged “%s”', (labels, tag) => {
  const marks = labels.map((label, at): Mark => ({
    atUs: (at + 1) * 10 * SECOND_US,
    kind: 'command',
    label,
    text: label,
    ...(label === 'curl' && { intent: 'probe' }),
  }));
  expect(formatEarlier(15 * SECOND_US, marks)).toBe(tag);
});
