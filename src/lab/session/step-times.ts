/* Where a step is in the run's history. */
import type { RecordedInput, StepResult } from '../../../labs/host/protocol/protocol.ts';
import { parseSetupMark } from '../../../labs/host/protocol/setup-mark.ts';
import type { ChecklistTask, StepText } from '../../../labs/lessons/kit/definition/steps.ts';

/** A step starts when an earlier one ends, or when its setup does. */
export function findStepStart(
  results: readonly StepResult[],
  id: string | undefined,
  inputs: readonly RecordedInput[],
): number {
  const at = results.findIndex((result) => result.id === id);
  if (at === -1) return 0;
  const firstUs = results[at]!.tasksDoneUs?.[0] ?? Infinity;
  const ends = results
    .slice(0, at)
    .flatMap(({ state, tasksDoneUs = [] }) => (state === 'passed' ? tasksDoneUs.slice(-1) : []));
  const setup = inputs.findLast(
    ({ input }) => input.type === 'type' && parseSetupMark(input.text)?.step === id,
  );
  return Math.max(setup?.atUs ?? 0, ...ends.filter((endUs) => endUs <= firstUs));
}

type TaskMarks = Pick<ChecklistTask, 'answersPrediction' | 'fails' | 'isSpoiler' | 'prints'>;

/** When the task that shows the step's point was done, if it was in this run. */
export function findKeyMoment(
  { tasks = [] }: Pick<StepText, 'tasks'>,
  result: StepResult | undefined,
  inputs: readonly RecordedInput[],
): number | undefined {
  const marked = tasks.findIndex(({ isKeyMoment }) => isKeyMoment);
  const doneUs = result?.tasksDoneUs?.[marked === -1 ? findAnsweringTask(tasks) : marked];
  // A solution injects its next fault in the microsecond that a command ends.
  const isOverlaid = inputs.some(({ atUs, input }) => atUs === doneUs && input.type === 'fault');
  return isOverlaid ? doneUs! - 1 : doneUs;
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
