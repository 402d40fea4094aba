import { findLesson, lessons } from '../../labs/lessons/index.ts';
import type { Session } from '../../labs/host/session.ts';
import { runCheck } from '../../labs/host/steps/step-list.ts';
import { isExpectation } from '../../labs/lessons/kit/definition/expectation.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import { teamLessons } from '../../labs/lessons/kit/teams/team.ts';

/** `test:lab` and `test:changed` name the labs to test, with commas between them. */
const names = process.env['QUORATE_LAB']?.split(',');

/** The lessons to test: the course's and the team's, or only the named ones. */
export const selectedLessons: readonly Lesson[] = names?.flatMap(
  (name) => findLesson(name) ?? [],
) ?? [...lessons, ...teamLessons];

export const isSelected = (lab: string): boolean => names?.includes(lab) ?? true;

/** Tells the lab's author why a solution didn't pass its step. Returns '' if it did. */
export function explainUnpassedStep(session: Session, id: string): string {
  const step = session.checkSteps().find((one) => one.id === id);
  if (step?.state === 'passed') return '';
  if (step?.why === undefined) return `The step '${id}' waits for a step before it.`;
  return explainOpenTask(session, id);
}

/** Names the step and its open task, and says what the task's check found. */
export function explainOpenTask({ expectations, lesson, view }: Session, id: string): string {
  const tasks = lesson.declared?.find((step) => step.id === id)?.tasks;
  const task = tasks?.[lesson.tasksDone![id]!(view)];
  const lines = [`The step '${id}' is still open after its solution.`];
  if (task) lines.push(`Open task '${task.id}': ${task.text}`);
  const why = runCheck(lesson, id, view);
  if (why && why !== task?.text) lines.push(`The reader sees: ${why}`);
  const checks = [task?.check].flat().filter(isExpectation);
  return [...lines, ...checks.flatMap((check) => expectations!.explain(check))].join('\n');
}
