import { useRef } from 'preact/hooks';
import { startOver } from './start-over.ts';
import type { LabSession } from '../session/lab-session.ts';

/** The "Start over" button and its confirmation dialog. */
export default function ResetDialog({ session }: { session: LabSession }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const reset = (): void => {
    dialog.current?.close();
    startOver(session);
  };
  return (
    <>
      <button type="button" onClick={() => dialog.current?.showModal()}>
        Start over
      </button>
      <dialog class="q-dialog" ref={dialog} aria-labelledby="q-reset-title">
        <h3 id="q-reset-title">Start this lab over?</h3>
        <p>
          This rebuilds the cluster{session.words.steps.length > 0 && ' and returns to step 1'}. You
          can get your work back from “Previous runs” in the clock menu.
        </p>
        <div class="q-row">
          <button type="button" class="q-primary" onClick={reset}>
            Start over
          </button>
          <button type="button" onClick={() => dialog.current?.close()}>
            Keep going
          </button>
        </div>
      </dialog>
    </>
  );
}
