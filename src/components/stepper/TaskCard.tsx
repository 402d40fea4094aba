import { embedding } from '../../lab/embedding.ts';
import type { LabSession } from '../../lab/lab-session.ts';
import { closeSheet, isNarrow } from '../../lab/sheet.ts';
import BreakButton from './BreakButton.tsx';
import { isWaitingToBreak } from './mystery.ts';
import { pages, shownPage, stepOf } from './pages.ts';
import { progressOf } from './step-progress.ts';
import { goToPage } from './stepper.ts';
import TaskHelp from './TaskHelp.tsx';
import TaskText from './TaskText.tsx';

/** The current task alone, for when the lab covers the text: on a phone, or in an embed. */
export default function TaskCard({ session }: { session: LabSession }) {
  const step = session.words.steps.find(({ id }) => id === session.shownStep.value);
  if (step === undefined) return null;
  if (isWaitingToBreak(session, step)) return <BreakButton session={session} step={step} />;
  const { task, tasksDone } = progressOf(session, step);
  const later = pages.slice(pages.indexOf(shownPage()) + 1);
  const next = later.find((page) => stepOf(page) !== undefined);
  const hasText = isNarrow() && embedding() !== 'lab';
  return (
    <section class={task ? 'q-task-card' : 'q-task-card is-done'} aria-label="Current task">
      <p role="status">
        <strong>{task ? `${tasksDone + 1} of ${step.tasks!.length}.` : 'Done:'}</strong>{' '}
        <TaskText text={task?.text ?? step.done} />
      </p>
      <TaskHelp key={`${step.id} ${tasksDone}`} session={session} step={step} />
      {!task && hasText && (
        <button type="button" class="q-primary" onClick={closeSheet}>
          Read why
        </button>
      )}
      {!hasText && next && (
        <button type="button" class={task ? undefined : 'q-primary'} onClick={() => goToPage(next)}>
          Next step
        </button>
      )}
    </section>
  );
}
