import type { Lesson } from './lesson.ts';
import type { LessonText } from './steps.ts';

type Needs = NonNullable<Lesson['needs']>;

/**
 * Lets a lesson's steps pass in any order, except for the dependencies in `exceptions`. Each check
 * must then be self-contained. For example, a check for a recovery must also verify that the
 * failure happened.
 */
export function anyOrder({ steps }: Pick<LessonText, 'steps'>, exceptions: Needs = {}): Needs {
  return { ...Object.fromEntries(steps.map(({ id }) => [id, []])), ...exceptions };
}
