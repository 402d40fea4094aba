// The lab follows every step at once, but a command is an attempt only at the one it was meant for.
import { expect, test } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import { runCheck } from '../../../labs/host/steps/step-list.ts';
import { lesson } from '../../../labs/lessons/quorum/lesson.ts';
import { attempt } from '../your-turn.ts';

test('doing one step is no failed attempt at an earlier or a later one', async () => {
  const session = await openSession({ lesson });
  const expectNoBlame = (passed: string): void => {
    expect(session.checkSteps().find(({ id }) => id === passed)?.state).toBe('passed');
    for (const { id } of lesson.words.steps) {
      expect(runCheck(lesson, id, session.view) ?? '', id).not.toMatch(/isn’t what|didn’t do it/);
    }
  };

  for (const step of ['leader', 'write', 'one-down', 'stale-read']) playStep(session, step);
  expectNoBlame('stale-read');
  attempt(session, 'two-down', ['etcdctl put course two-down']);
  expectNoBlame('two-down');
});
