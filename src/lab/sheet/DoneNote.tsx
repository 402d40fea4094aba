import type { LabSession } from '../session/lab-session.ts';
import CodeText from '../widgets/CodeText.tsx';

/** Announces that the step has passed when a phone is showing the diagram or the terminal. */
export default function DoneNote({ session }: { session: LabSession }) {
  const at = session.words.steps.findIndex(({ id }) => id === session.shownStep.value);
  // Once all steps have passed, none is shown, so `at` is -1 and selects the last step.
  const step = session.words.steps.at(at);
  const isPassed = session.steps.value.at(at)?.state === 'passed';
  return (
    <p class="q-done-note" role="status">
      {isPassed && <CodeText text={`Step done: ${step?.done}`} />}
    </p>
  );
}
