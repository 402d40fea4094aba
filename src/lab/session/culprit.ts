import type { LabState } from './lab-state.ts';

/** Whether `text` names the culprit of a step that the reader hasn't passed yet. */
export function namesCulprit(lab: Pick<LabState, 'steps' | 'words'>, text: string): boolean {
  const isPassed = (id: string): boolean =>
    lab.steps.value.some((step) => step.id === id && step.state === 'passed');
  return lab.words.steps.some(
    ({ culprit, id }) => culprit !== undefined && text.includes(culprit) && !isPassed(id),
  );
}
