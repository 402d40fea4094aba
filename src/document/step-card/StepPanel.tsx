import { useSignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { StepResult } from '../../../labs/host/protocol/protocol.ts';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { frame, goForward } from '../../chapter/frame/frame.ts';
import { SetupButton } from '../../chapter/stepper/StepSetup.tsx';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { outlineLab } from '../../progress/lab-outline.ts';
import { findNewSteps } from '../../progress/new-steps.ts';
import CodeText from '../../ui/CodeText.tsx';
import SkipButton from '../../lab/time/SkipButton.tsx';
import { hasActed } from '../../lab/session/has-acted.ts';
import { labelHintButton } from '../../lab/workspace/hint-label.ts';
import SolveButton from '../../lab/workspace/SolveButton.tsx';
import StepTask from './StepTask.tsx';
import { findAssignment } from './current-task.ts';
import { announce } from '../../ui/announce.ts';

const NO_HINT = 'This step has no written hint, but the lab can solve it.';

interface Props {
  session: LabSession;
  step: StepText;
}

/** One step: its title, actions and text, followed by its status and any open hint. */
export default function StepPanel({ session, step }: Props) {
  const hintNumber = useSignal(0);
  const result = session.steps.value.find(({ id }) => id === step.id);
  const isPassed = result?.state === 'passed';
  const asked = findAssignment(session.words, step, result);
  // An ordinary effect runs a frame later, and would close a hint that was opened meanwhile.
  useLayoutEffect(() => void (hintNumber.value = 0), [asked.number]);
  // The last hint offers to solve the step, so a Markdown step with only a solution gets one too.
  const hints = asked.hints.length === 0 && step.solution.length > 0 ? [NO_HINT] : asked.hints;
  const hint = isPassed ? undefined : hints[hintNumber.value - 1];
  const isLastHint = hintNumber.value === hints.length;
  const hintLabel = isLastHint ? 'Hide hint' : labelHintButton(hintNumber.value);
  const waitSeconds = isPassed ? undefined : asked.waitSeconds;
  const advance = (): void => {
    if (frame.at < frame.steps.length - 1) goForward();
    // After the last step comes the first unfinished one, or the completion message.
    else session.showStep(session.currentStep.value);
  };
  const showHint = (): void => {
    if (!isLastHint) announce(hints[hintNumber.value]!, 'reply');
    hintNumber.value = isLastHint ? 0 : hintNumber.value + 1;
  };
  const status = formatStatus(session, step, result);
  useAdviceAnnouncement(session, isPassed ? '' : status);
  return (
    <>
      <StepHeading session={session} step={step} />
      <div class="q-step-actions">
        {asked.needsSetup && <SetupButton session={session} step={step} />}
        {waitSeconds !== undefined && <SkipButton session={session} seconds={waitSeconds} />}
        {(isPassed || hints.length > 0) && (
          <button
            type="button"
            class={isPassed ? 'q-primary q-step-next' : 'q-hint-button'}
            onClick={isPassed ? advance : showHint}
          >
            {isPassed ? 'Next' : hintLabel}
          </button>
        )}
      </div>
      <div class="q-step-body">
        <p class="q-step-text">
          <StepTask text={asked.text} />
        </p>
        <p class={isPassed ? 'q-step-state is-passed' : 'q-step-state'}>
          <CodeText text={status} />
        </p>
        <p class="q-hint">
          {hint !== undefined && (
            <>
              {hint !== NO_HINT && (
                <strong>
                  Hint {hintNumber.value} of {hints.length}:
                </strong>
              )}{' '}
              <CodeText text={hint} /> {isLastHint && <SolveButton session={session} />}
            </>
          )}
        </p>
      </div>
    </>
  );
}

function StepHeading({ session, step }: Props) {
  const isNew = findNewSteps(outlineLab(session.words)).includes(step.id);
  return (
    <h3>
      {isNew && (
        <span class="q-new-step" title="Added after you finished this lab">
          New{' '}
        </span>
      )}
      <span class="q-task-kind">{step.isUnguided ? 'Your turn' : 'Try it'}: </span>
      {step.title}
    </h3>
  );
}

/** A count that goes up isn't news. StepAnnouncer.tsx announces a step that has passed. */
function useAdviceAnnouncement(session: LabSession, advice: string): void {
  const wasLive = useRef(false);
  const isLive = session.isLive.peek() && session.steps.value.length > 0;
  useEffect(() => {
    if (wasLive.current && isLive) announce(advice, 'task', 'advice');
    wasLive.current = isLive;
  }, [advice.replace(/\d+/g, ''), isLive]);
}

/** A check with nothing to add repeats its task, which a team's own lab already shows. */
function isNews(session: LabSession, step: StepText, result: StepResult): boolean {
  const { needsSetup, text } = findAssignment(session.words, step, result);
  if (text !== step.text && text.endsWith(result.why!)) return false;
  return needsSetup || session.words.markdown !== undefined || hasActed(session);
}

function formatStatus(session: LabSession, step: StepText, result?: StepResult): string {
  if (result?.state === 'passed') return `Done: ${step.done}`;
  // Show nothing until the lab is ready, because checks also fail while it's starting.
  if (result === undefined || !session.isReady.value) return '';
  if (result.why !== undefined) return isNews(session, step, result) ? result.why : '';
  // The frame also numbers the sections without a check, so name the step.
  const needed = session.words.steps.find(({ id }) => id === result.waitsFor);
  return needed ? `Finish “${needed.title}” first.` : '';
}
