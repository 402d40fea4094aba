import { loading } from '../../ui/loading/report.ts';
import GoBackForm from './GoBackForm.tsx';
import type { LabSession } from './lab-session.ts';

const reload = (): void => void loading()?.reload();

/** Explains why the lab stopped or couldn't be rewound, and offers what will fix it. */
export default function FailureNote({ session }: { session: LabSession }) {
  const { rewindFailure } = session;
  const isStopped = session.failure.value !== undefined;
  const failure = session.failure.value ?? rewindFailure.value;
  if (failure === undefined) return null;
  const canRestart = isStopped && !failure.needsReload;
  return (
    <div class="q-failure" role="alert">
      <p>
        <strong>
          {isStopped ? failure.what : 'The lab couldn’t go back, so nothing changed.'}
        </strong>{' '}
        {failure.advice}
        {session.recordStore?.isSaving && ' Your commands, files and completed steps are saved.'}
      </p>
      {failure.detail !== undefined && (
        <details>
          <summary>Error details</summary>
          <code>{failure.detail}</code>
        </details>
      )}
      <div>
        <button
          type="button"
          class="q-primary"
          onClick={canRestart ? () => session.open() : reload}
        >
          {canRestart ? 'Restart the lab' : 'Reload the page'}
        </button>{' '}
        {!isStopped && (
          <button type="button" onClick={() => (rewindFailure.value = undefined)}>
            Close
          </button>
        )}
      </div>
      {isStopped && failure.mayRecur && <GoBackForm session={session} />}
    </div>
  );
}
