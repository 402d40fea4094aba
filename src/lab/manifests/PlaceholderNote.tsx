import type { LabSession } from '../session/lab-session.ts';
import { plural } from '../../ui/plural.ts';
import { useAnnounced } from '../../ui/use-announced.ts';

interface Props {
  session: LabSession;
  images: readonly string[];
  onDecline: () => void;
}

/** Accepting types a command. */
export default function PlaceholderNote({ images, onDecline, session }: Props) {
  const note = useAnnounced('task', { isNews: true });
  const others = images.length - 1;
  return (
    <div class="q-record">
      <p ref={note} title={images.join('\n')}>
        The lab doesn’t have <code>{images[0]!.replace(/^.*\/|@.*/g, '')}</code>
        {others > 0 && ` or ${plural(others, 'other image')}`}. Placeholders pass probes, but run
        none of your code.
      </p>
      <button type="button" onClick={() => session.runCommand('placeholders on')}>
        Run as placeholders
      </button>
      <button type="button" onClick={onDecline}>
        Not now
      </button>
    </div>
  );
}
