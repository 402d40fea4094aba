import type { LabSession } from '../session/lab-session.ts';

/** The step number between previous and next buttons. */
export default function StepNav({ session }: { session: LabSession }) {
  const { steps } = session.words;
  const shown = session.shownStep.value;
  const results = session.steps.value;
  const index = shown === undefined ? steps.length : steps.findIndex(({ id }) => id === shown);
  const passed = results.filter(({ state }) => state === 'passed').length;
  const lastIndex = passed === steps.length ? steps.length : steps.length - 1;
  const renderArrow = (label: string, target: number, path: string) => {
    const isDisabled = target < 0 || target > lastIndex;
    return (
      <button
        type="button"
        class="q-quiet q-icon-button"
        aria-label={label}
        title={steps[target]?.title}
        // Unlike `disabled`, this keeps the focus when the reader reaches either end.
        aria-disabled={isDisabled}
        onClick={() => isDisabled || session.goToStep(steps[target]?.id)}
      >
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d={path} />
        </svg>
      </button>
    );
  };
  return (
    <div class="q-step-nav">
      {renderArrow('Previous step', index - 1, 'M10 4 6 8l4 4')}
      <span class="q-step-count">
        <span aria-live="polite">
          {shown === undefined ? 'Complete' : `Step ${index + 1} of ${steps.length}`}
        </span>
        <span
          class="q-step-marks"
          role="img"
          aria-label={`${passed} of ${steps.length} steps done`}
        >
          {steps.map(({ id }, at) => (
            <span key={id} class={`q-step-mark is-${results[at]?.state ?? 'later'}`} />
          ))}
        </span>
      </span>
      {renderArrow('Next step', index + 1, 'm6 4 4 4-4 4')}
    </div>
  );
}
