import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { embedding } from '../../ui/embedding.ts';
import { watchChapter } from '../frame/follow-chapter.ts';
import { progressOf } from './step-progress.ts';

/** Whether the diagram would answer the open prediction of the step on screen. */
export function spoilsPrediction(session: LabSession, step: StepText): boolean {
  // An embedded lab has no text, so its reader couldn't make the prediction.
  if (!step.isDiagramSpoiler || embedding() === 'lab') return false;
  const chapter = watchChapter();
  return progressOf(session, step).tasksDone === 0 && chapter.awaitsGuess(chapter.at);
}
