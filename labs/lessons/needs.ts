import type { Lesson } from './lesson.ts';
import type { LessonText } from './steps.ts';

type Needs = NonNullable<Lesson['needs']>;

/**
 * Lets a lesson's steps pass in any order, apart from the listed ones. Each check must then be
 * self-contained: one that tests a recovery has to look for the failure as well.
 */
export function anyOrder({ steps }: Pick<LessonText, 'steps'>, exceptions: Needs = {}): Needs {
  return { ...Object.fromEntries(steps.map(({ id }) => [id, []])), ...exceptions };
}
