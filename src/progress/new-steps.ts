import type { LabOutline } from './outline.ts';
import { ownProgress, type ProgressSource } from './progress-source.ts';

/** The steps that were added after the reader finished a lab, and that they haven't passed. */
export function findNewSteps(
  { id, guided, unguided, editions }: LabOutline,
  source: ProgressSource = ownProgress,
): string[] {
  const passed = source.steps(id);
  const isOpen = (step: string): boolean => !passed.includes(step);
  const isAdded = (step: string): boolean => (editions?.[step] ?? 1) > source.edition(id);
  const isFinished = passed.length > 0 && guided.filter(isOpen).every(isAdded);
  return isFinished ? [...guided, ...unguided].filter(isOpen).filter(isAdded) : [];
}
