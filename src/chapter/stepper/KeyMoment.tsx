import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { isPointOver, keyMomentOf } from '../../lab/session/key-view.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import InsideButton from './InsideButton.tsx';
import KeyMomentButton from './KeyMomentButton.tsx';
import { progressOf } from './step-progress.ts';

interface Props {
  session: LabSession;
  step: StepText;
  /** Whether the page has a PointNote, which offers the moment once it's over. */
  hasNote: boolean;
}

/** Offers to look back at the moment that an explanation is about, and to look inside. */
export default function KeyMoment({ hasNote, session, step }: Props) {
  if (session.shownStep.value !== step.id) return null;
  const moment = keyMomentOf(session, step);
  const isInNote = hasNote && isPointOver(session, step);
  return (
    <>
      {moment && !isInNote && <KeyMomentButton session={session} step={step} moment={moment} />}
      {progressOf(session, step).isPassed && (
        <InsideButton session={session} step={step} except={moment?.kept?.view} />
      )}
    </>
  );
}
