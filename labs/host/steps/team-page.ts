import type { Lesson } from '../../lessons/kit/definition/lesson.ts';

/**
 * Adapts one of the course's labs to a team's page, which marks steps with `<Step>` and has its own
 * commands. The page may be older than the lab's tasks, so a step also passes on its former goal,
 * and a step that the page doesn't mark is optional. Other labs are returned as they are.
 */
export function onTeamPage<T extends Lesson>(lesson: T, marked: readonly string[] = []): T {
  const ids = lesson.words.steps.map(({ id }) => id);
  if (lesson.tasksDone === undefined || !ids.some((id) => marked.includes(id))) return lesson;
  const checks = Object.entries(lesson.checks).map(([id, check]): [string, typeof check] => [
    id,
    (view) => check({ ...view, needsEveryTask: false }),
  ]);
  const optionalSteps = ids.filter((id) => !marked.includes(id));
  const observe: Lesson['observe'] = (view, program) =>
    lesson.observe?.({ ...view, needsEveryTask: false }, program);
  return { ...lesson, checks: Object.fromEntries(checks), observe, optionalSteps };
}
