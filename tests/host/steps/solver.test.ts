import { expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { LabView } from '../../../labs/lessons/kit/definition/lesson.ts';

test('solving a step waits for the previous step’s solution to finish', async () => {
  const lesson = findLesson('quorum')!;
  const session = await openSession({ lesson });
  const ids = lesson.words.steps.slice(0, 2).map(({ id }) => id);
  for (const id of ids) session.solve(id);
  for (let second = 0; session.isSolving && second < 60; second++) {
    session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
  }
  const passed = session.checkSteps().filter(({ state }) => state === 'passed');
  expect(passed.map(({ id }) => id)).toEqual(ids);
});

test('a failed line of a solution is retried before the final line runs', async () => {
  const quorum = findLesson('quorum')!;
  const [first] = quorum.words.steps;
  const solution = ['cp /etc/ready /etc/done', 'cat /etc/done'];
  const lesson = {
    ...quorum,
    words: { ...quorum.words, steps: [{ ...first!, solution }] },
    checks: {
      [first!.id]: ({ commands }: LabView) =>
        commands.some(({ line, code }) => line === solution[1] && code === 0) ? undefined : 'no',
    },
    starts: {},
  };
  const session = await openSession({ lesson });
  session.solve(first!.id);
  session.advance(session.nowUs + 2 * SECOND, Number.MAX_SAFE_INTEGER);
  expect(session.isDone(first!.id)).toBe(false);
  session.cluster.machine(lesson.words.firstTerminal).files.write('/etc/ready', 'yes');
  session.advance(session.nowUs + 20 * SECOND, Number.MAX_SAFE_INTEGER);
  expect(session.isDone(first!.id)).toBe(true);
});
