import { findLesson, lessons } from '../../labs/lessons/index.ts';
import type { Session } from '../../labs/host/session.ts';
import type { Lesson } from '../../labs/lessons/lesson.ts';
import { teamLessons } from '../../labs/lessons/team.ts';

/** `npm run test:lab -- NAME` tests only that lab. */
const name = process.env['QUORATE_LAB'];
const one = name === undefined ? undefined : findLesson(name);

/** The lessons to test: the course's and the team's, or only the named one. */
export const selectedLessons: readonly Lesson[] = one ? [one] : [...lessons, ...teamLessons];

export const isSelected = (lab: string): boolean => one === undefined || lab === name;

/** Tells the lab's author why a solution didn't pass its step. Returns '' if it did. */
export function explainUnpassedStep(session: Session, id: string): string {
  const step = session.checkSteps().find((one) => one.id === id);
  if (step?.state === 'passed') return '';
  const why =
    step?.why !== undefined ? `Its check says: ${step.why}` : 'A step before it is not done.';
  return `The \`solution\` of step '${id}' does not do it. ${why}`;
}
