/* Where a step is in the run's history. */
import { findKeyTask } from '../../../labs/host/protocol/key-task.ts';
import { parseWait } from '../../../labs/topology/action.ts';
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

/**
 * When this run showed the step's point, if it did. The host finds that for a point that asserts
 * facts. For any other, it's when the key task had taken effect.
 */
export function findKeyMoment(
  { tasks = [] }: Pick<StepText, 'tasks'>,
  result: StepResult | undefined,
  inputs: readonly RecordedInput[],
): number | undefined {
  if (result?.point) return result.point.atUs;
  const key = findKeyTask(tasks);
  const doneUs = result?.tasksDoneUs?.[key];
  if (doneUs === undefined) return undefined;
  const waitedUs = findWaitEnd(tasks[key]!, doneUs, inputs);
  // A tick is dated just before the next input, but a command's result is sampled at that input.
  const endUs = waitedUs + Number(inputs.some(({ atUs }) => atUs === waitedUs + 1));
  // A solution injects its next fault in the microsecond that a command ends.
  const isOverlaid = inputs.some(({ atUs, input }) => atUs === endUs && input.type === 'fault');
  return isOverlaid ? endUs - 1 : endUs;
}

/**
 * A task can tick before its effect shows, which is why its solution ends with a wait. This allows
 * for that wait, as far as the record proves that it passed with no other action.
 */
function findWaitEnd(
  { solution }: ChecklistTask,
  doneUs: number,
  inputs: readonly RecordedInput[],
): number {
  const seconds = parseWait(solution?.at(-1));
  if (!seconds) return doneUs;
  const actions = inputs.filter(
    ({ input }) => input.type === 'fault' || (input.type === 'type' && input.text.includes('\r')),
  );
  const waitUs = seconds * 1_000_000;
  // A state is dated a microsecond before the input at which it's noticed.
  const sleep = actions.find(
    ({ atUs, input }) =>
      input.type === 'type' &&
      input.text === `sleep ${seconds}\r` &&
      atUs <= doneUs + 1 &&
      atUs + waitUs >= doneUs &&
      atUs + waitUs !== doneUs + 1,
  );
  const start = sleep ?? actions.findLast(({ atUs }) => atUs < doneUs);
  if (!start) return doneUs;
  const nextUs =
    actions[actions.indexOf(start) + 1]?.atUs ?? (sleep?.results?.[0]?.code === 0 ? Infinity : 0);
  return Math.max(doneUs, Math.min(start.atUs + waitUs, nextUs));
}
