import { startOver } from '../../lab/back-in-time/start-over.ts';
import type { LabSession } from '../../lab/lab-session.ts';
import { ownAddress } from '../../lab/step-address.ts';
import CodeText from './CodeText.tsx';

/** A lab that comes back: how far it is, a way not to wait, and what differs from before. */
export default function RecordNote({ session }: { session: LabSession }) {
  const share = session.replayed.value;
  const note = session.keeper?.note;
  if (session.failure.value !== undefined) return null;
  if (share !== undefined) {
    const percent = Math.floor(share * 100);
    return (
      <div class="q-record">
        <p role="status">
          {session.boot.value === 'preparing'
            ? 'The steps before this one are being done for you.'
            : 'Your lab comes back: it repeats what you did.'}
        </p>
        <progress max={100} value={percent} aria-label="How much is repeated" />
        {session.boot.value === 'replaying' && (
          <button type="button" onClick={() => startOver(session)}>
            Begin anew
          </button>
        )}
      </div>
    );
  }
  if (note === undefined || note.value === '') return null;
  return (
    <div class="q-record">
      <p role="status">
        <CodeText text={note.value} />
      </p>
      {session.isBeside && <a href={ownAddress()}>Back to my lab</a>}
      <button type="button" onClick={() => (note.value = '')}>
        Close
      </button>
    </div>
  );
}
