import { effect } from '@preact/signals';
import { outlineLab } from '../../progress/lab-outline.ts';
import { findNewSteps } from '../../progress/new-steps.ts';
import { embedderOrigin } from '../../ui/embedding.ts';
import type { LabSession } from '../session/lab-session.ts';

/** What an embedded lab posts to its parent page when it starts and after each step. */
export interface ProgressMessage {
  readonly type: 'quorate:progress';
  readonly lab: string;
  /** The ids of the steps that this reader has to complete. `done` lists the passed ones. */
  readonly steps: readonly string[];
  readonly done: readonly string[];
  /**
   * Steps added after this reader finished the lab, or that a team's page doesn't mark. Each moves
   * to `steps` once it's done.
   */
  readonly newSteps: readonly string[];
}

/** Posts the reader's progress to the parent page, restricted to that page's origin. */
export function postProgress({ steps, words }: LabSession): void {
  const origin = embedderOrigin();
  if (origin === undefined || window.parent === window) return;
  let lastPosted: string | undefined;
  effect(() => {
    const done = steps.value.filter(({ state }) => state === 'passed').map(({ id }) => id);
    if (steps.value.length === 0 || done.join(' ') === lastPosted) return;
    lastPosted = done.join(' ');
    const added = findNewSteps(outlineLab(words)).filter((id) => !done.includes(id));
    const unmarked = steps.value.filter(({ isOptional }) => isOptional).map(({ id }) => id);
    const newSteps = [...new Set([...added, ...unmarked])];
    const message: ProgressMessage = {
      type: 'quorate:progress',
      lab: words.progressId ?? words.id,
      steps: words.steps.map(({ id }) => id).filter((id) => !newSteps.includes(id)),
      done,
      newSteps,
    };
    window.parent.postMessage(message, origin);
  });
}
