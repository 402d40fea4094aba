import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { keyMomentOf } from '../../lab/session/key-view.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { formatSeconds } from '../../ui/format-clock.ts';

/** Marks a point whose facts don't hold in the lab now, so that the two can't seem to disagree. */
export default function PointNote({ session, step }: { session: LabSession; step: StepText }) {
  const { keyMoment } = session.steps.value.find(({ id }) => id === step.id) ?? {};
  if (keyMoment?.isShownNow !== false) return null;
  const atUs = keyMomentOf(session, step)?.atUs ?? keyMoment.atUs;
  if (atUs === undefined) return <>Your lab hasn’t shown this.</>;
  return <>{`Your lab showed this at ${formatSeconds(atUs)}, and has moved on since.`}</>;
}
