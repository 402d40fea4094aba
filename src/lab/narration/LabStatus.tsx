import type { LabSession } from '../session/lab-session.ts';
import CodeText from '../../ui/CodeText.tsx';
import { labStatus } from './status-text.ts';

/** Replaces the sentence in an incident, where it would give away the fault. */
export default function LabStatus({ session }: { session: LabSession }) {
  const text = labStatus(session) ?? session.statusMessage.value;
  return (
    <p class="q-notes">
      <CodeText text={text || 'Investigate in the terminal. The + tab opens one on any host.'} />
    </p>
  );
}
