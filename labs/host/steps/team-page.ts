import type { LabView, Lesson } from '../../lessons/kit/definition/lesson.ts';

/**
 * Adapts one of the course's labs to a team's page, which marks steps with `<Step>` and has its own
 * commands. The page may be older than the lab's tasks, so a step also passes on its former goal,
 * and a step that the page doesn't mark is optional. Other labs are returned as they are.
 */
export function onTeamPage<T extends Lesson>(lesson: T, marked: readonly string[] = []): T {
  const ids = lesson.words.steps.map(({ id }) => id);
  if (lesson.tasksDone === undefined || !ids.some((id) => marked.includes(id))) return lesson;
  const optionalSteps = ids.filter((id) => !marked.includes(id));
  const observe: Lesson['observe'] = (view, program) =>
    lesson.observe?.({ ...view, needsEveryTask: false }, program);
  const [checks, tasksDoneUs] = [relax(lesson.checks), relax(lesson.tasksDoneUs)];
  return { ...lesson, checks, observe, optionalSteps, tasksDoneUs };
}

type ByStep<T> = Readonly<Record<string, (view: LabView) => T>>;

function relax<T>(byStep: ByStep<T> = {}): ByStep<T> {
  return Object.fromEntries(
    Object.entries(byStep).map(([id, ask]) => [
      id,
      (view) => ask({ ...view, needsEveryTask: false }),
    ]),
  );
}
