import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import type { LabState } from './lab-state.ts';

/** Whether `text` names the culprit of a step that the reader hasn't passed yet. */
export function namesCulprit(lab: Pick<LabState, 'steps' | 'words'>, text: string): boolean {
  const isPassed = (id: string): boolean =>
    lab.steps.value.some((step) => step.id === id && step.state === 'passed');
  return lab.words.steps.some(
    ({ culprit, id }) => culprit !== undefined && text.includes(culprit) && !isPassed(id),
  );
}

/** The index of the input that stopped a component which the reader has yet to name, or -1. */
export function findSecretFault(lab: LabState, inputs: readonly RecordedInput[]): number {
  const step = lab.words.steps.find(({ id }) => id === lab.shownStep.value);
  if (!step?.suspects || lab.disclosure.value === 'all') return -1;
  return inputs.findLastIndex(({ input }) => input.type === 'fault' && input.fault.kind === 'stop');
}
