import { useRef } from 'preact/hooks';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { embedding } from '../../ui/embedding.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { closeSheet, isNarrow, onSheetClose } from '../../ui/sheet.ts';
import ApiStagesDock from '../../lab/diagram/ApiStagesDock.tsx';
import { useSceneUpdates } from '../../lab/session/use-scene-updates.ts';
import { hasStagesInCard } from '../../lab/workspace/card-stages.ts';
import { watchChapter } from '../frame/follow-chapter.ts';
import { pageNames } from '../names/show-names.ts';
import BreakButton from './BreakButton.tsx';
import { isWaitingToBreak } from './mystery.ts';
import { pages, shownPage, stepOf } from './pages.ts';
import { progressOf } from './step-progress.ts';
import { goToPage } from './stepper.ts';
import StepSetup from './StepSetup.tsx';
import TaskHelp from './TaskHelp.tsx';
import TaskText from './TaskText.tsx';
import InsideButton from './InsideButton.tsx';

/** Whether the reader can close the lab, to get to the text and its checklist. */
const hasText = (): boolean => isNarrow() && embedding() !== 'lab';

/** The current task alone, for when the lab covers the text: on a phone, or in an embed. */
export default function TaskCard({ session }: { session: LabSession }) {
  const card = useRef<HTMLElement>(null);
  // Hints and mystery steps need the cluster's state, even while a phone shows the terminal.
  useSceneUpdates(card, session);
  const step = session.words.steps.find(({ id }) => id === session.shownStep.value)!;
  const hasStages = hasStagesInCard(session);
  return (
    <section class="q-task-card" aria-label="Current task" ref={card}>
      {isWaitingToBreak(session, step) ? (
        <BreakButton session={session} step={step} />
      ) : (
        <CurrentTask session={session} step={step} />
      )}
      <StepSetup session={session} step={step} canRetry={!hasText()} />
      {hasStages && <ApiStagesDock request={session.scene.value?.cluster?.apiRequest} />}
    </section>
  );
}

function returnToText(arrive: () => void): void {
  const handleClose = (): void => {
    onSheetClose.delete(handleClose);
    // Going back to a URL with a fragment clears the focus first.
    setTimeout(arrive);
  };
  onSheetClose.add(handleClose);
  closeSheet();
}

function focusExplanation(): void {
  shownPage().querySelector<HTMLElement>('.q-why')?.focus({ preventScroll: true });
}

function focusPrediction(): void {
  const prediction = shownPage().querySelector('.predict:not([data-guessed])');
  prediction?.scrollIntoView({ block: 'center' });
  prediction?.querySelector('input')?.focus({ preventScroll: true });
}

/** The link to the lab is always on screen, so a reader may not have scrolled to the prediction. */
function PredictButton() {
  const chapter = watchChapter();
  if (!hasText() || !chapter.awaitsGuess(chapter.at)) return null;
  return (
    <button type="button" class="q-primary" onClick={() => returnToText(focusPrediction)}>
      Predict first
    </button>
  );
}

function CurrentTask({ session, step }: { session: LabSession; step: StepText }) {
  const { task, tasksDone } = progressOf(session, step);
  const command = task?.command;
  const later = pages.slice(pages.indexOf(shownPage()) + 1);
  const next = later.find((page) => stepOf(page) !== undefined);
  return (
    <>
      <p class={task ? undefined : 'is-done'}>
        <strong>{task ? `Task ${tasksDone + 1} of ${step.tasks!.length}.` : 'Done:'}</strong>{' '}
        <TaskText text={task?.text ?? step.done} vocabulary={pageNames.vocabulary} />
      </p>
      {task && tasksDone === 0 && <PredictButton />}
      {isNarrow() && command && task.text.includes(command) && (
        <button type="button" onClick={() => session.runCommand(command)}>
          Run
        </button>
      )}
      <TaskHelp key={`${step.id} ${tasksDone}`} session={session} step={step} />
      {!task && <InsideButton session={session} step={step} />}
      {!task && hasText() && (
        <button type="button" class="q-primary" onClick={() => returnToText(focusExplanation)}>
          Read why
        </button>
      )}
      {!hasText() && next && (
        <button type="button" class={task ? undefined : 'q-primary'} onClick={() => goToPage(next)}>
          Next
        </button>
      )}
    </>
  );
}
