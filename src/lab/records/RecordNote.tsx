import { startOver } from '../timeline/start-over.ts';
import type { LabSession } from '../session/lab-session.ts';
import { canMakeOwnLab, makeOwnLab } from './make-own-lab.ts';
import { needsAttention, recordNotes } from './record-notes.ts';
import { urlWithoutHash } from '../steps/step-url.ts';
import CodeText from '../widgets/CodeText.tsx';

/** Shows replay progress while a lab is restored, then any notice about the saved lab. */
export default function RecordNote({ session }: { session: LabSession }) {
  const share = session.replayed.value;
  const note = session.recordStore?.note;
  if (session.failure.value !== undefined) return null;
  if (share !== undefined) {
    const preparing =
      session.firstStep === undefined
        ? 'Reproducing the problem…'
        : 'Running the earlier steps for you…';
    const percent = Math.floor(share * 100);
    return (
      <div class="q-record">
        <p role="status">
          {session.boot.value === 'preparing' ? preparing : 'Restoring your lab…'}
        </p>
        <progress max={100} value={percent} aria-label="Replay progress" />
        {session.boot.value === 'replaying' && (
          <button type="button" onClick={() => startOver(session)}>
            Start over instead
          </button>
        )}
      </div>
    );
  }
  // A storage failure has its own notice, which offers the lab as a download.
  if (note === undefined || note.value === '' || note.value === recordNotes.storageFull)
    return null;
  const isWarning = needsAttention(note.value);
  return (
    <div class={isWarning ? 'q-record is-warning' : 'q-record'}>
      <p role="status">
        {isWarning && <strong>Warning: </strong>}
        <CodeText text={note.value} />
      </p>
      {canMakeOwnLab(session) && (
        <button type="button" onClick={() => makeOwnLab(session.recordStore!)}>
          Make this my lab
        </button>
      )}
      {session.isBeside && <a href={urlWithoutHash()}>Back to my lab</a>}
      <button type="button" onClick={() => (note.value = '')}>
        Close
      </button>
    </div>
  );
}
