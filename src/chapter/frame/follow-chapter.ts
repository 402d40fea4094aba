/* Lets a running lab's signals depend on the chapter. */
import { effect, signal } from '@preact/signals';
import type { LabSession } from '../../lab/session/lab-session.ts';
import type { Chapter } from '../model/chapter.ts';
import { frame } from './frame.ts';

const changes = signal(0);
frame.onChange.add(() => (changes.value = changes.peek() + 1));

/** An effect or a component that calls this runs again when the chapter changes. */
export function watchChapter(): Chapter {
  void changes.value;
  return frame;
}

/** Withholds causes and *Why?* until the reader makes the prediction or starts the tasks. */
export function withholdWhy({ shownStep, steps, why }: LabSession): void {
  effect(() => {
    const chapter = watchChapter();
    const { tasksDone = 0 } = steps.value.find(({ id }) => id === shownStep.value) ?? {};
    why.awaitsVerdict.value = chapter.awaitsVerdict(shownStep.value);
    // Without predictions, the puzzle may be an incident's.
    if (chapter.predictions.length > 0)
      why.isPuzzleOpen.value = tasksDone === 0 && chapter.isPuzzleOpen(shownStep.value);
  });
}
