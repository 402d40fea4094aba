import type { LabSession } from '../session/lab-session.ts';
import { previewKeys } from '../session/terminal/preview-keys.ts';
import { useAnnounced } from '../../ui/use-announced.ts';

/** Explains why the terminal isn't echoing what the reader types. */
export default function InputNote({ session }: { session: LabSession }) {
  const text = describeInput(session);
  const note = useAnnounced('reply');
  if (text === undefined) return null;
  // As an attribute, the line isn't announced again with every key.
  const typed = session.failure.value ? '' : previewKeys(session.queue.earlyKeys.value);
  return (
    <p class="q-input-note" data-typed={typed || undefined} ref={note}>
      {text}
    </p>
  );
}

function describeInput({ phase, queue }: LabSession): string | undefined {
  if (phase.value.name === 'failed') {
    return 'The terminal is locked until the lab restarts. Input that hadn’t run was discarded.';
  }
  // A rewind's own banner says it.
  if (phase.value.name === 'rewinding') return undefined;
  // Ctrl-C has just cancelled the input, and isn't any itself.
  const hasInput = queue.early.value.some((one) => one.kind !== 'keys' || one.text !== '\x03');
  return hasInput ? 'Your input will be typed when the lab is ready.' : undefined;
}
