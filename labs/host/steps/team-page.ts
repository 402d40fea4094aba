import type { Check, Lesson } from '../../lessons/kit/definition/lesson.ts';

/**
 * Adapts a lab with tasks to a team's page, which has its own commands and can't set a step up. On
 * one of the course's labs, a step that the page doesn't mark with `<Step>` is optional.
 */
export function onTeamPage<T extends Lesson>(lesson: T, marked: readonly string[] = []): T {
  const ids = lesson.words.steps.map(({ id }) => id);
  const isOwn = lesson.words.id.startsWith('team/');
  const isMarked = ids.some((id) => marked.includes(id));
  if (lesson.tasksDone === undefined || !(isOwn || isMarked)) return lesson;

  const optionalSteps = isOwn ? [] : ids.filter((id) => !marked.includes(id));
  const checks: Record<string, Check> = {};
  for (const [id, check] of Object.entries(lesson.checks)) {
    checks[id] = (view) => check({ ...view, hasNoSetup: true });
  }
  return { ...lesson, checks, optionalSteps };
}
