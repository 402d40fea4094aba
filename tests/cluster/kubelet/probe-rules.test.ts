import { expect, it } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import {
  extendStreak,
  isProbeDue,
  reachesThreshold,
  type Streak,
} from '../../../labs/cluster/kubelet/probes/probe-rules.ts';

it.each([
  ['--', false],
  ['---', true],
  ['--+--', false],
  ['+', false],
  ['++', true],
  ['+-+', false],
])(
  'the probe results %s reach the threshold of 2 successes or 3 failures: %s',
  (results, counts) => {
    let streak: Streak | undefined;
    for (const result of results) streak = extendStreak(streak, 'id', result === '+');
    expect(reachesThreshold({ successThreshold: 2, failureThreshold: 3 }, streak!)).toBe(counts);
  },
);

it("a restarted container doesn't inherit probe failures", () => {
  const streak = { containerId: 'old', isSuccess: false, length: 2 };
  expect(extendStreak(streak, 'new', false).length).toBe(1);
});

it.each([
  ['liveness', 5 * SECOND - 1, true, false],
  ['liveness', 5 * SECOND, true, true],
  ['liveness', 5 * SECOND, false, false],
  ['readiness', 5 * SECOND, true, true],
  ['readiness', 5 * SECOND, false, false],
  ['startup', 5 * SECOND - 1, false, false],
  ['startup', 5 * SECOND, false, true],
  ['startup', 5 * SECOND, true, false],
] as const)(
  'a %s probe with a 5 s initial delay is due at %i µs (container started: %s): %s',
  (kind, us, hasStarted, expected) => {
    expect(isProbeDue(kind, { initialDelaySeconds: 5 }, us, hasStarted)).toBe(expected);
  },
);
