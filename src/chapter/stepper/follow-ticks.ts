import { effect, untracked } from '@preact/signals';
import { keyInsideOf } from '../../../labs/host/protocol/key-task.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { isPresenting } from '../../ui/presenting.ts';
import { frame } from '../frame/frame.ts';

/** The page learns of a tick too late to ask for an Inside view, so the lab has to know ahead. */
function keepKeyMoments(session: LabSession): void {
  effect(() => {
    const step = session.words.steps.find(({ id }) => id === session.shownStep.value);
    if (!step || !keyInsideOf(step) || !session.isLive.value) return;
    untracked(() => session.ask({ type: 'keep-inside', step: step.id }));
  });
}

/** Tells show-point.ts about the tasks that tick, and those that a step opens with. */
export function followTicks(session: LabSession): void {
  // Present chooses its own views.
  if (isPresenting()) return;
  keepKeyMoments(session);
  let last: { id: string; done: number } | undefined;
  effect(() => {
    const before = last;
    last = undefined;
    const step = session.words.steps.find(({ id }) => id === session.shownStep.value);
    const result = session.steps.value.find(({ id }) => id === step?.id);
    if (!session.isLive.value || !step?.tasks || !result) return;
    const done = result.tasksDone ?? (result.state === 'passed' ? step.tasks.length : 0);
    last = { id: step.id, done };
    const from = before?.id === step.id ? before.done : undefined;
    if (from === undefined ? !result.tasksDoneUs : done <= from) return;
    const ticks = { step, from, to: done };
    const { signal } = session;
    import('./show-point.ts').then(
      ({ showPoint }) => signal.aborted || showPoint(session, frame, ticks),
      // The explanation makes the point without it.
      () => undefined,
    );
  });
}
