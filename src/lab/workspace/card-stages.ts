import { isNarrow } from '../../ui/sheet.ts';
import type { LabSession } from '../session/lab-session.ts';

/** A phone's terminal hides the diagram, so the task's card shows the API server's stages. */
export function hasStagesInCard({ shownPart, shownStep, words }: LabSession): boolean {
  if (!isNarrow() || shownPart.value !== 'terminal') return false;
  return Boolean(words.steps.find(({ id }) => id === shownStep.value)?.showsApiStages);
}
