import type { LabSession } from '../session/lab-session.ts';
import type { WhyTopic } from '../session/why-state.ts';

/** The one way to ask. Its tooltip, which is also its description, says what it's about. */
export default function WhyButton({ session, topic }: { session: LabSession; topic: WhyTopic }) {
  if (!session.why.isOffered.value) return null;
  const { name, query } = topic;
  const ask = (): void => {
    // The answer needs the inspector's room.
    session.diagram.selected.value = undefined;
    session.askWhy(query);
  };
  return (
    <button type="button" class="q-why-button" title={`Explain ${name}`} onClick={ask}>
      Why?
    </button>
  );
}
