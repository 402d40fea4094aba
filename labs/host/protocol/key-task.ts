/* What a step declares about its key moment. The lab, the article and Present all read it here. */
import type { ChecklistTask, InsideName, StepText } from '../../lessons/kit/definition/steps.ts';
import type { InsideQuery } from '../../observers/inside/inside-shape.ts';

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

/** The key view, if it's on the Inside tab. The history can't show those afterward. */
export function keyInsideOf(step: StepText): InsideName | undefined {
  const view = keyViewOf(step);
  return view === 'architecture' || view === 'workloads' || view === 'network' ? undefined : view;
}

/** The story that the key view tells. The API server's view has none, and draws the scene. */
export function keyStoryOf(step: StepText): InsideQuery | undefined {
  const view = keyInsideOf(step);
  if (view === undefined || view === 'apiserver') return undefined;
  return { view, hasServices: !step.hides?.includes('kube-proxy') };
}
