/* What a step declares about its key moment. The lab, the article and Present all read it here. */
import { solutionOf } from '../../lessons/kit/checklists/steps.ts';
import type { ChecklistTask, StepText } from '../../lessons/kit/definition/steps.ts';
import { parseWait } from '../../topology/action.ts';

type TaskMarks = Pick<
  ChecklistTask,
  'answersPrediction' | 'fails' | 'isKeyMoment' | 'isSpoiler' | 'prints'
>;

/** The index of the task whose end shows a step's point, or -1 if the step has no tasks. */
export function findKeyTask(tasks: readonly TaskMarks[]): number {
  const marked = tasks.findIndex(({ isKeyMoment }) => isKeyMoment);
  return marked === -1 ? findAnsweringTask(tasks) : marked;
}

/**
 * The task whose result answers a prediction, since later ones may repair or change that result.
 * Unless one is marked, it's the last one with an expected output, before any spoiler.
 */
export function findAnsweringTask(tasks: readonly TaskMarks[]): number {
  const marked = tasks.findIndex(({ answersPrediction }) => answersPrediction);
  if (marked !== -1) return marked;
  const spoiler = tasks.findIndex(({ isSpoiler }) => isSpoiler);
  const experiment = spoiler > 0 ? tasks.slice(0, spoiler) : tasks;
  const observed = experiment.findLastIndex(({ fails, prints }) => (fails ?? prints) !== undefined);
  return observed === -1 ? experiment.length - 1 : observed;
}

/** The view that shows a step's point. */
export function keyViewOf({ keyView, view }: StepText): NonNullable<StepText['view']> {
  return keyView ?? view ?? 'architecture';
}

/** A check can pass before its effect shows, so a task includes its solution's last wait. */
export function findFinalWait(task: Pick<ChecklistTask, 'solution'> | undefined): number {
  return parseWait(task?.solution?.at(-1)) ?? 0;
}

/** The solver has finished a task once it has only this many of the step's lines left. */
export function countLinesAfter(tasks: readonly ChecklistTask[], task: number): number {
  return tasks.slice(task + 1).flatMap(solutionOf).length;
}
