import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { isDiagramView } from '../../diagram/diagram-state.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { findKeyMoment } from '../../lab/session/step-times.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import { openSheet } from '../../ui/sheet.ts';

/** Offers to look back at the moment that an explanation is about, if this run had it. */
export default function KeyMoment({ session, step }: { session: LabSession; step: StepText }) {
  const { diagram, history, shownStep, steps } = session;
  const result = steps.value.find(({ id }) => id === step.id);
  const atUs = findKeyMoment(step, result, session.recordStore?.inputs.value ?? []);
  if (atUs === undefined || atUs < history.startUs.value) return null;
  if (!session.isLive.value || !history.hasStrips.value || shownStep.value !== step.id) return null;
  const isShown = history.lookBackUs.value === atUs;
  const toggle = (): void => {
    openSheet();
    session.shownPart.value = 'picture';
    if (step.view && isDiagramView(step.view)) diagram.tab.value = step.view;
    session.lookBack(isShown ? undefined : atUs);
  };
  return (
    <button type="button" aria-pressed={isShown} onClick={toggle}>
      Show the key moment ({formatSeconds(atUs)})
    </button>
  );
}
