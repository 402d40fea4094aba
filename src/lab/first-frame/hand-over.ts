/* Moves the stand-in and the reader's early input from the first frame into the workspace. */
import { effect } from '@preact/signals';
import { isDiagramView } from '../../diagram/diagram-state.ts';
import { isPresenting } from '../../ui/presenting.ts';
import { hasActed } from '../session/has-acted.ts';
import type { LabSession } from '../session/lab-session.ts';
import { findEarlyField } from './carry-input.ts';
import type { FrameElement, LastScreen } from './last-screen.ts';
import { makeLateFrame } from './late-frame.ts';

/** How long a ready lab may take to draw itself, before the stand-in goes anyway. */
const DRAW_LIMIT_MS = 3_000;
const CHECK_MS = 10;

/** It has the drawings of all of a chapter's labs, so it's kept for the later ones. */
let firstFrame: FrameElement | undefined;
let earlyScreen: HTMLElement | null | undefined;

/** Calls `removeWorkspace`, and takes keys again until the chapter's next lab is on the page. */
export function takeBack(stage: HTMLElement, removeWorkspace: () => void): void {
  const hadFocus = document.activeElement?.matches('.q-screen *');
  removeWorkspace();
  if (!earlyScreen) return;
  stage.innerHTML =
    '<div class="q-first-frame"><div class="q-first-head"></div>' +
    '<div class="q-first-stage"></div></div>';
  stage.firstElementChild!.append(earlyScreen);
  const field = findEarlyField()!;
  field.value = '';
  if (hadFocus) field.focus({ preventScroll: true });
}

/** Calls `renderWorkspace` in place of the first frame, if `stage` has one. */
export function handOver(
  session: LabSession,
  stage: HTMLElement,
  renderWorkspace: () => void,
): void {
  const found = stage.querySelector<FrameElement>('.q-first-frame[data-build]');
  if (found) firstFrame = found;
  const frame = found ?? makeLateFrame(session, firstFrame);
  const field = findEarlyField();
  earlyScreen = field?.parentElement;
  const hadFocus = document.activeElement === field;
  const isOfLab = frame.dataset['of'] === session.words.id;
  // An empty frame's field is for the first terminal.
  const keepsTerminal = isPresenting() || (!found && field?.value);
  if (isOfLab && !keepsTerminal) selectTerminal(session, frame.dataset['terminal']);
  // Preact would reuse whatever it finds.
  stage.replaceChildren();
  renderWorkspace();
  if (isPresenting()) return;
  if (field?.value) session.type(session.shownTerminal.peek(), field.value.replaceAll('\n', '\r'));
  if (hadFocus) stage.querySelector<HTMLElement>('.q-screen textarea')?.focus();
  startSaving(session, stage, frame.dataset['build']!);

  if (!isOfLab) return;
  // The workspace only learns that its diagram is crowded once the worker has loaded.
  const room = frame.style.getPropertyValue('--q-stage-min');
  stage.querySelector<HTMLElement>('.q-workspace')?.style.setProperty('--q-stage-min', room);

  // A phone opens its lab later, and the reader or another tab may have moved on since.
  const { lastScreen: last } = frame;
  const isSame = last
    ? last.stamp === session.recordStore?.savedStamp
    : session.preparation === undefined && !session.isBeside;
  if (!isSame) return;
  if (last && last.step === session.shownStep.peek() && isDiagramView(last.tab)) {
    session.diagram.tab.value = last.tab;
  }
  if (Array.isArray(last?.steps)) {
    session.lastSteps.value = last.steps.map(Object);
    whenCaughtUp(
      session,
      () => true,
      () => (session.lastSteps.value = undefined),
    );
  }
  const standIn = frame.querySelector<HTMLElement>('.q-stand-in[data-state]');
  const steps = last ? undefined : frame.dataset['steps']!.split(' ');
  if (standIn) coverDiagram(session, stage, standIn, steps);
  const screen = frame.querySelector<HTMLElement>('.q-stand-in-screen[data-state]');
  if (screen) coverTerminal(session, stage, screen, last);
}

/** The lab lists its hosts only once it has opened, and then deselects one that it doesn't have. */
function selectTerminal({ shownTerminal, terminals }: LabSession, name: string | undefined): void {
  if (name === undefined) return;
  terminals.value = [...new Set([...terminals.peek(), name])];
  shownTerminal.value = name;
}

/** Shows `standIn` until the lab has drawn itself, or the reader leaves `steps` or the view. */
export function coverDiagram(
  session: LabSession,
  stage: HTMLElement,
  standIn: HTMLElement,
  steps?: readonly string[],
): void {
  const place = stage.querySelector<HTMLElement>('.q-view-stage');
  if (!place) return;
  const uncover = cover(place, standIn);
  const { diagram, shownStep, story } = session;
  for (const type of ['click', 'keyup']) {
    const tab = diagram.tab.peek();
    stage.querySelector('.q-view-tabs')?.addEventListener(type, () => {
      if (diagram.tab.peek() !== tab) uncover();
    });
  }
  if (steps) shownStep.subscribe((id) => id && !steps.includes(id) && uncover());
  const isDrawn = (): boolean =>
    place.offsetWidth === 0 ||
    (place.querySelector('[data-target], .q-diagram-frame > .q-topology') !== null &&
      (diagram.tab.peek() !== 'inside' || story.peek() !== undefined));
  whenCaughtUp(session, isDrawn, () => {
    const picked = place.querySelectorAll<SVGElement>('[data-picked]');
    // The components are already on screen, so they mustn't fade in.
    for (const box of place.querySelectorAll('.q-box')) box.getAnimations()[0]?.finish();
    uncover();
    if (!session.isReady.peek()) return;
    for (const { dataset } of picked) select(session, place, dataset['pick']!);
  });
}

function select({ diagram }: LabSession, place: HTMLElement, id: string): void {
  const shape = place.querySelector(`[data-target="${CSS.escape(id)}"]`);
  if (shape === null) return;
  if (!isDiagramView(diagram.tab.peek())) diagram.tab.value = 'architecture';
  // The inspector takes the focus when it opens, but the reader may have gone on to type.
  const keepTyping = ({ relatedTarget: from }: FocusEvent): void => {
    if (from instanceof HTMLElement && from.matches('.q-screen *')) from.focus();
  };
  if (!id.startsWith('power/')) place.addEventListener('focusin', keepTyping, { once: true });
  shape.dispatchEvent(new MouseEvent('click'));
}

function coverTerminal(
  session: LabSession,
  stage: HTMLElement,
  standIn: HTMLElement,
  last: LastScreen | undefined,
): void {
  const uncover = cover(stage.querySelector('.q-screens')!, standIn);
  const { onOutput, shownTerminal } = session;
  // A new lab shows its prompt long before its cluster.
  if (last === undefined) onOutput.add(uncover);
  const stop = shownTerminal.subscribe((name) => {
    standIn.firstElementChild!.textContent = last?.screens[name] ?? '';
  });
  whenCaughtUp(
    session,
    () => session.feed(shownTerminal.peek()).isDrawn,
    () => {
      stop();
      onOutput.delete(uncover);
      uncover();
    },
  );
}

/** Returns a function that removes the stand-in. */
function cover(place: HTMLElement, standIn: HTMLElement): () => void {
  place.append(standIn);
  place.toggleAttribute('data-covered', true);
  return () => {
    standIn.remove();
    place.removeAttribute('data-covered');
  };
}

/** Calls `act` once the lab is ready and drawn, or as soon as it fails or starts over. */
function whenCaughtUp(session: LabSession, isDrawn: () => boolean, act: () => void): void {
  const check = (untilMs: number): void => {
    if (isDrawn() || performance.now() > untilMs) requestAnimationFrame(act);
    else setTimeout(check, CHECK_MS, untilMs);
  };
  effect(function (this: { dispose(): void }) {
    const { failure, isLive, run } = session;
    const isGone = failure.value !== undefined || run.value > 1;
    if (!isGone && !isLive.value) return;
    this.dispose();
    if (isGone) queueMicrotask(act);
    else setTimeout(check, 0, performance.now() + DRAW_LIMIT_MS);
  });
}

function startSaving(session: LabSession, stage: HTMLElement, build: string): void {
  effect(function (this: { dispose(): void }) {
    if (!session.isReady.value || !hasActed(session)) return;
    this.dispose();
    // It's only a cache, so the lab does without it if it can't be loaded.
    import('./save-last-screen.ts')
      .then(({ keepLastScreen }) => keepLastScreen(session, stage, build))
      .catch(() => undefined);
  });
}
