/* Covers the diagram while it would answer an open prediction: see `StepText.isDiagramSpoiler`. */
import { effect } from '@preact/signals';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { embedding } from '../../ui/embedding.ts';
import { watchChapter } from '../frame/follow-chapter.ts';
import { progressOf } from './step-progress.ts';

export function coverSpoilers(session: LabSession): void {
  const steps = session.words.steps.filter(({ isDiagramSpoiler }) => isDiagramSpoiler);
  // An embedded lab has no text, so its reader couldn't make the prediction.
  if (steps.length === 0 || embedding() === 'lab') return;
  effect(() => {
    const chapter = watchChapter();
    const step = steps.find(({ id }) => id === chapter.steps[chapter.at]!.id);
    const isCovered =
      step !== undefined &&
      progressOf(session, step).tasksDone === 0 &&
      chapter.awaitsGuess(chapter.at);
    document.documentElement.toggleAttribute('data-diagram-spoiler', isCovered);
  });
}
