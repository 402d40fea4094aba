/* Shows a step's point in the lab, as its tasks tick. It loads with the first tick. */
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { showKeyView } from '../../lab/session/key-view.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { StepMarks } from '../../lab/terminal/mark-output.ts';
import { revealMarks } from '../../lab/terminal/reveal-marks.ts';
import type { Chapter } from '../model/chapter.ts';

interface Ticks {
  readonly step: StepText;
  /** How many tasks were done before, if the reader was watching, and how many are now. */
  readonly from: number | undefined;
  readonly to: number;
}

export function showPoint(session: LabSession, chapter: Chapter, ticks: Ticks): void {
  const { from, step, to } = ticks;
  const allowed = whenGuessed(chapter);
  const marks = new StepMarks(session, step, allowed);
  if (from === undefined) {
    return marks.restore(session.steps.peek().find(({ id }) => id === step.id)?.tasksDoneUs ?? []);
  }
  for (const task of step.tasks!.slice(from, to)) marks.mark(task);
  if (to < step.tasks!.length) return;
  showKeyView(session, step);
  revealMarks(session, step, allowed);
}

/** A highlight would give the answer to the page's prediction away. */
function whenGuessed(chapter: Chapter): Promise<void> {
  const { at, onChange } = chapter;
  return new Promise((resolve) => {
    const check = (): void => {
      if (chapter.awaitsGuess(at)) return;
      onChange.delete(check);
      resolve();
    };
    onChange.add(check);
    check();
  });
}
