import { useComputed } from '@preact/signals';
import type { LabSession } from '../session/lab-session.ts';
import { canMakeOwnLab } from './own-lab-offer.ts';
import { needsAttention, recordNotes } from '../session/records/record-notes.ts';
import { urlWithoutHash } from '../session/page/step-url.ts';
import CodeText from '../../ui/CodeText.tsx';
import { useAnnounced } from '../../ui/use-announced.ts';
import { load } from '../../ui/loading/report.ts';

/** Shows any notice about the saved lab. */
export default function RecordNote({ session }: { session: LabSession }) {
  const isRestoring = useComputed(() => session.replayed.value !== undefined).value;
  const note = session.recordStore?.note;
  // A note that the lab opens with is only worth an interruption if it's a warning.
  const isMuted = !session.isReady.value && !needsAttention(note?.value ?? '');
  const text = useAnnounced('task', { isMuted });
  if (session.failure.value !== undefined) return null;
  // A storage failure has its own notice, which offers the lab as a download.
  if (note === undefined || note.value === '' || note.value === recordNotes.storageFull)
    return null;
  const isWarning = needsAttention(note.value);
  // Hold warnings until the restore finishes, since they describe its result.
  if (isWarning && isRestoring) return null;
  const isOffered = canMakeOwnLab(session);
  const makeOwn = (): void => {
    void load('Part of the lab', import('./make-own-lab.ts')).then((loaded) =>
      loaded?.makeOwnLab(session.recordStore!, session.words),
    );
  };
  return (
    <div class={isWarning ? 'q-record is-warning' : 'q-record'}>
      <p ref={text}>
        {isWarning && <strong>Warning: </strong>}
        <CodeText text={note.value} />
        {isOffered &&
          session.words.steps.length > 0 &&
          ' If you make this your lab, its finished steps count toward your progress.'}
      </p>
      {isOffered && (
        <button type="button" disabled={isRestoring} onClick={makeOwn}>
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
