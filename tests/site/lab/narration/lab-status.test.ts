import { expect, test, vi } from 'vitest';
import { words } from '../../../../labs/lessons/quorum/steps.ts';
import { labStatus } from '../../../../src/lab/narration/status-text.ts';
import { LabSession } from '../../../../src/lab/session/lab-session.ts';

test.each(['real-time', 'simulated-time'] as const)(
  'a lab that hit its %s idle limit says where to type',
  (sleepCause) => {
    const session = new LabSession(words, { host: vi.fn(), isPersisted: false });
    session.clock.value = { ...session.clock.value, isAsleep: true, sleepCause };
    expect(labStatus(session)).toContain('Type in the terminal to resume');
  },
);
