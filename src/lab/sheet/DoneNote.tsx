import type { LabSession } from '../session/lab-session.ts';
import CodeText from '../widgets/CodeText.tsx';

/** Says that the step has passed, while a phone shows another pane than the card. */
export default function DoneNote({ session }: { session: LabSession }) {
  const at = session.words.steps.findIndex(({ id }) => id === session.shownStep.value);
  // No step is shown once all have passed.
  const step = session.words.steps.at(at);
  const isPassed = session.steps.value.at(at)?.state === 'passed';
  return (
    <p class="q-done-note" role="status">
      {isPassed && <CodeText text={`Step done: ${step?.done}`} />}
    </p>
  );
}
