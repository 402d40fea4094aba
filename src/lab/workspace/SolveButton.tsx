import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import type { LabSession } from '../session/lab-session.ts';

/**
 * Runs the shown step's solution. Disabled if the step has passed or is waiting for an earlier
 * one.
 */
export default function SolveButton({ session }: { session: LabSession }) {
  const step = session.shownStep.value;
  // A step in a Markdown lab may have no commands to run.
  const isUnsolvable = ({ id, solution }: StepText): boolean =>
    id === step && solution.length === 0;
  if (step === undefined || (session.words.markdown && session.words.steps.some(isUnsolvable))) {
    return null;
  }
  const result = session.steps.value.find(({ id }) => id === step);
  const isOpen = result !== undefined && result.state !== 'passed' && !result.waitsFor;
  return (
    <button
      type="button"
      data-closes-menu
      disabled={!session.isReady.value || !isOpen}
      onClick={() => session.solve(step)}
    >
      Solve this step
    </button>
  );
}
