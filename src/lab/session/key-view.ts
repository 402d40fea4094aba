/* The view that shows a step's point opens when the step passes. */
import type { KeptInside } from '../../../labs/host/protocol/history.ts';
import { keyViewOf } from '../../../labs/host/protocol/key-task.ts';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { isDiagramView } from '../../diagram/diagram-state.ts';
import type { LabSession } from './lab-session.ts';

/** How long the present stays on screen after a step that has undone its point. */
const GLANCE_MS = 1_500;
/** A step can pass before the history's next sample shows that its point is over. */
const SETTLE_MS = 4_000;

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

/** If the present no longer shows the step's point, looks back at the moment that did. */
export function showPastPoint(session: LabSession, step: StepText): void {
  const { diagram, history, shownStep, steps, why } = session;
  const { keyMoment } = steps.peek().find(({ id }) => id === step.id) ?? {};
  if (keyMoment?.isShownNow !== false || shownStep.peek() !== step.id) return;
  const isOnDiagram = isDiagramView(diagram.tab.peek());
  const isElsewhere = (diagram.isTabChosen && !isOnDiagram) || why.query.peek() !== undefined;
  const moment = keyMomentOf(session, step);
  if (!moment || isElsewhere || history.isLookingBack.peek()) return;
  if (isOnDiagram) session.lookBack(moment.atUs);
  else showKeyMoment(session, step, moment);
}

/**
 * Goes back to a point that's over, or that ends within a few seconds. Going back at once would
 * seem to undo the reader's last action. One who carries on stays in the present.
 */
export function followPoint(session: LabSession, step: StepText): void {
  const { onFault, onType, steps } = session;
  let unsubscribe: (() => void) | undefined;
  const stop = (): void => {
    for (const timer of timers) clearTimeout(timer);
    unsubscribe?.();
    onType.delete(stop);
    onFault.delete(stop);
  };
  const check = (): boolean => {
    if (steps.peek().find(({ id }) => id === step.id)?.keyMoment?.isShownNow) return false;
    stop();
    showPastPoint(session, step);
    return true;
  };
  const watch = (): void => {
    if (!check()) unsubscribe = steps.subscribe(check);
  };
  const timers = [setTimeout(watch, GLANCE_MS), setTimeout(stop, GLANCE_MS + SETTLE_MS)];
  onType.add(stop);
  onFault.add(stop);
}
