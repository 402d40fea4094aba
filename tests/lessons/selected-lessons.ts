import { findLesson, lessons } from '../../labs/lessons/index.ts';
import type { Session } from '../../labs/host/session.ts';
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
  const why =
    step?.why !== undefined ? `Its check says: ${step.why}` : 'A step before it is not done.';
  return `The \`solution\` of step '${id}' does not do it. ${why}`;
}
