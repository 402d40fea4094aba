import { useSignal } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { startOver } from './start-over.ts';
import type { LabSession } from '../session/lab-session.ts';
import Dialog from '../../ui/Dialog.tsx';

/** The "Start over" button and its confirmation dialog. */
export default function ResetDialog({ session }: { session: LabSession }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const hasSteps = session.words.steps.length > 0;
  const start = session.firstStep === undefined ? 'step 1' : 'the step that your link opened';
  const deletesRuns = useSignal(false);
  const ask = (): void => {
    deletesRuns.value = false;
    dialog.current?.showModal();
  };
  const reset = (): void => {
    dialog.current?.close();
    startOver(session, deletesRuns.value);
  };
  return (
    <>
      <button type="button" onClick={ask}>
        Start over
      </button>
      <Dialog dialogRef={dialog} title="Start this lab over?" titleId="q-reset-title">
        <p>
          This rebuilds the cluster{hasSteps && `, unticks its steps and returns to ${start}`}.{' '}
          {hasSteps && 'Your course progress keeps the steps that you’ve completed. '}
          {deletesRuns.value
            ? 'You won’t be able to get your commands and files back.'
            : 'You can get your work back from “Previous runs” in the clock menu.'}
        </p>
        <p>
          <label>
            <input
              type="checkbox"
              checked={deletesRuns.value}
              onChange={({ currentTarget }) => (deletesRuns.value = currentTarget.checked)}
            />{' '}
            Delete this run and all previous runs, with their files
          </label>
        </p>
        <div class="q-row">
          <button type="button" class="q-primary" onClick={reset}>
            Start over
          </button>
          {/* A repeated Enter mustn't confirm. */}
          <button type="button" value="close" autofocus>
            Keep going
          </button>
        </div>
      </Dialog>
    </>
  );
}
