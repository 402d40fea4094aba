import type { RecordedInput, StepResult } from '../../../labs/host/protocol/protocol.ts';
import { parseSetupMark } from '../../../labs/host/protocol/setup-mark.ts';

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
