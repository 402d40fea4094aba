/* Tells a screen reader how the step on screen is going. */
import { effect } from '@preact/signals';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { announce } from '../../ui/announce.ts';
import { progressOf, type StepProgress } from './step-progress.ts';

const EXPLAINED =
  'The explanation is now shown. Press Alt+Shift+Y to read it, or Alt+Shift+J to go on.';

/** A check may object to a command just before its effect arrives, and then pass. */
const ADVICE_DELAY_MS = 600;

export function announceProgress(
  session: LabSession,
  hasExplanation: () => boolean,
  say = announce,
): void {
  let adviceTimer: ReturnType<typeof setTimeout> | undefined;
  let known: { readonly step: StepText; readonly progress: StepProgress } | undefined;
  effect(() => {
    const step = session.words.steps.find(({ id }) => id === session.shownStep.value);
    const isJudged = session.isReady.value && session.steps.value.length > 0;
    const before = known;
    known = step && isJudged ? { step, progress: progressOf(session, step) } : undefined;
    if (known && known.step === before?.step && session.isLive.peek())
      announceChange(known.step, before.progress, known.progress);
    else clearTimeout(adviceTimer);
  });

  function announceChange(step: StepText, before: StepProgress, now: StepProgress): void {
    const { advice, isPassed, setupNote, task, tasksDone } = now;
    if (isPassed && !before.isPassed) {
      say(`Done: ${step.done}`, 'task', 'task');
      if (hasExplanation()) say(EXPLAINED, 'explanation');
    } else if (task && tasksDone > before.tasksDone) {
      say(`Task ${tasksDone} is done. Next task: ${task.text}`, 'task', 'task');
    }
    if (setupNote && setupNote !== before.setupNote && !isPassed) say(setupNote, 'task');
    // A count that goes up isn't news, and a puzzle gives its advice only when asked.
    const isNews = advice?.replace(/\d+/g, '') !== before.advice?.replace(/\d+/g, '');
    const isWithheld = step.isUnguided && task?.moreHints;
    if (isNews) clearTimeout(adviceTimer);
    if (advice && isNews && !isWithheld)
      adviceTimer = setTimeout(() => say(advice, 'task', 'advice'), ADVICE_DELAY_MS);
  }
}
