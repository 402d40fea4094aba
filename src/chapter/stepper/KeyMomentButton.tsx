import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { showKeyMoment, type KeyMoment } from '../../lab/session/key-view.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import { openSheet } from '../../ui/sheet.ts';

interface Props {
  session: LabSession;
  step: StepText;
  moment: KeyMoment;
}

/** Switches between the moment that an explanation is about and the present. */
export default function KeyMomentButton({ moment, session, step }: Props) {
  const isShown = session.history.lookBackUs.value === moment.atUs;
  const toggle = (): void => {
    openSheet();
    session.shownPart.value = 'picture';
    if (isShown) session.lookBack(undefined);
    else showKeyMoment(session, step, moment);
  };
  return (
    <button type="button" aria-pressed={isShown} onClick={toggle}>
      Show the key moment ({formatSeconds(moment.atUs)})
    </button>
  );
}
