/* Works through a lab's checklists as a reader would, and checks every task on the way. */
import { expect } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import { followText } from './chapter-reader.ts';
import { actionsOfTask } from './chapter-text.ts';
import { resultOf } from './essentials-tasks.ts';

/** How long a task may take to be ticked off after its last action, in virtual seconds. */
const SETTLE_S = 240;

function onlyWaits(task?: { waitSeconds?: number; command?: string }): boolean {
  return task?.waitSeconds !== undefined && task.command === undefined;
}

/**
 * Expects each task to stay open for `pauseS` seconds without its action, and to be ticked off by
 * it. Only a task that offers to skip ahead may pass by waiting.
 */
export async function expectTasksInTurn(lesson: Lesson, pauseS: number): Promise<void> {
  const session = await openSession({ lesson });
  const ids = lesson.words.steps.map(({ id }) => id);
  for (const [index, { id, tasks = [] }] of lesson.words.steps.entries()) {
    const countDone = (): number => {
      const { state, tasksDone } = resultOf(session, id);
      return state === 'passed' ? tasks.length : tasksDone!;
    };
    for (const [at, task] of tasks.entries()) {
      const place = `${id}, task ${at + 1}`;
      const actions = actionsOfTask(task);
      const isOnlyWait = onlyWaits(task);
      if (!isOnlyWait) session.runTo(session.nowUs + pauseS * SECOND);
      // A slow reader may already have waited long enough, during earlier tasks.
      if (!isOnlyWait || pauseS < 60) expect(countDone(), `${place} is done too soon`).toBe(at);
      expect(followText(session, actions, 0), place).toEqual([]);
      for (
        let waited = 0;
        countDone() === at && task.waitSeconds && waited < SETTLE_S;
        waited += 5
      ) {
        session.runTo(session.nowUs + 5 * SECOND);
      }
      // Likewise, the wait that follows this task may already be over.
      const allowed = pauseS >= 60 && onlyWaits(tasks[at + 1]) ? [at + 1, at + 2] : [at + 1];
      expect(countDone(), `${place}: ${resultOf(session, id).why}`).toBeOneOf(allowed);
    }
    const passed = session.checkSteps().filter(({ state }) => state === 'passed');
    expect(passed.map((step) => step.id)).toEqual(ids.slice(0, index + 1));
  }
}
