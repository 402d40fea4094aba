import type { Check, Lesson } from '../../lessons/kit/definition/lesson.ts';

/**
 * Adapts one of the course's labs to a team's page, which marks steps with `<Step>` and has its own
 * commands. A step that the page doesn't mark is optional. Other labs are returned as they are.
 */
export function onTeamPage<T extends Lesson>(lesson: T, marked: readonly string[] = []): T {
  const ids = lesson.words.steps.map(({ id }) => id);
  const isOfCourse = lesson.tasksDone !== undefined && !lesson.words.id.startsWith('team/');
  if (!isOfCourse || !ids.some((id) => marked.includes(id))) return lesson;

  const optionalSteps = ids.filter((id) => !marked.includes(id));
  const checks: Record<string, Check> = {};
  for (const [id, check] of Object.entries(lesson.checks)) {
    checks[id] = (view) => check({ ...view, hasNoSetup: true });
  }
  return { ...lesson, checks, optionalSteps };
}
