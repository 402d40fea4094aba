import type { LabSession } from '../session/lab-session.ts';

interface Offer {
  readonly isOpen: boolean;
  readonly solve: () => void;
}

/**
 * Runs the shown step's solution. Disabled if the step has passed or is waiting for an earlier
 * one.
 */
export default function SolveButton({ session }: { session: LabSession }) {
  const offer = findOffer(session);
  if (offer === undefined) return null;
  return (
    <button
      type="button"
      data-closes-menu
      disabled={!session.isReady.value || !offer.isOpen}
      onClick={offer.solve}
    >
      Solve this step
    </button>
  );
}

/** A step in a Markdown lab may have no commands to run. */
function findOffer(session: LabSession): Offer | undefined {
  const { actions, shownSection, shownStep, steps, words } = session;
  if (shownSection.value) {
    const { lines, title } = shownSection.value;
    return lines && { isOpen: true, solve: () => actions.solveSection(title, lines) };
  }

  const step = words.steps.find(({ id }) => id === shownStep.value);
  if (step === undefined || (words.markdown && step.solution.length === 0)) return undefined;
  const result = steps.value.find(({ id }) => id === step.id);
  const isOpen = result !== undefined && result.state !== 'passed' && !result.waitsFor;
  return { isOpen, solve: () => session.solve(step.id) };
}
