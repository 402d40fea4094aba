/*
 * The view that shows a step's point opens when the step passes. The past is only offered, since
 * going back unasked would seem to undo the reader's last action.
 */
import type { KeptInside } from '../../../labs/host/protocol/history.ts';
import { keyViewOf } from '../../../labs/host/protocol/key-task.ts';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { isDiagramView } from '../../diagram/diagram-state.ts';
import type { LabSession } from './lab-session.ts';

export interface KeyMoment {
  readonly atUs: number;
  /** The step's Inside view at that time. Without it, the moment is left to the diagram. */
  readonly kept: KeptInside | undefined;
}

/** A reader who is looking at something of their own choice keeps it. */
export function showKeyView(session: LabSession, { id, keyView }: StepText): void {
  const { diagram, history, shownStep, why } = session;
  if (diagram.isTabChosen || history.isLookingBack.peek() || why.query.peek()) return;
  if (keyView && shownStep.peek() === id) session.showView(keyView);
}

/** The moment that a step's explanation is about, if this run had it. */
export function keyMomentOf(session: LabSession, step: StepText): KeyMoment | undefined {
  const { history, isLive, steps } = session;
  if (!isLive.value || !history.canLookBack.value) return undefined;
  const result = steps.value.find(({ id }) => id === step.id);
  const latest = history.keptInside.value[step.id];
  const kept = latest && result?.tasksDoneUs?.includes(latest.doneUs) ? latest : undefined;
  const atUs = kept?.scene.atUs ?? result?.keyMoment?.atUs;
  return atUs !== undefined && atUs >= history.startUs.value ? { atUs, kept } : undefined;
}

export function showKeyMoment(
  session: LabSession,
  step: StepText,
  { atUs, kept }: KeyMoment,
): void {
  const view = keyViewOf(step);
  session.lookBack(atUs, kept);
  if (kept || isDiagramView(view)) session.showView(view);
}

/** Whether the step asserts facts that don't hold in the present. */
export function isPointOver({ steps }: LabSession, step: StepText): boolean {
  return steps.value.find(({ id }) => id === step.id)?.keyMoment?.isShownNow === false;
}
