import { expect, test } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import { lesson } from '../../../labs/lessons/quorum/lesson.ts';
import { HOME } from '../../../src/lab/files/paths.ts';

test.each([
  ['vi notes', 'hello\n'],
  ['vim', undefined],
  ['bash -c vi', undefined],
])('a step can be solved while `%s` is open, and the file then holds %j', async (line, saved) => {
  const session = await openSession({ lesson });
  const { firstTerminal: terminal, steps } = lesson.words;
  for (const text of [`${line}\r`, 'ihello']) {
    session.input({ type: 'type', terminal, text });
    session.runTo(session.nowUs + 1_000_000);
  }
  playStep(session, steps[0]!.id);
  expect(session.checkSteps()[0]?.state).toBe('passed');
  expect(session.cluster.machine(terminal).files.read(`${HOME}/notes`)).toBe(saved);
});
