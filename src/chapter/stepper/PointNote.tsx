import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { isPointOver, keyMomentOf } from '../../lab/session/key-view.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import KeyMomentButton from './KeyMomentButton.tsx';

/** Marks a point whose facts don't hold in the lab now, so that the two can't seem to disagree. */
export default function PointNote({ session, step }: { session: LabSession; step: StepText }) {
  if (!isPointOver(session, step)) return null;
  const moment = keyMomentOf(session, step);
  if (moment && session.shownStep.value === step.id) {
    return (
      <>
        Your lab has moved on. <KeyMomentButton session={session} step={step} moment={moment} />
      </>
    );
  }
  const atUs = session.steps.value.find(({ id }) => id === step.id)!.keyMoment!.atUs;
  if (atUs === undefined) return <>Your lab hasn’t shown this.</>;
  return <>{`Your lab showed this at ${formatSeconds(atUs)}, and has moved on since.`}</>;
}
