import type { LabSession } from '../session/lab-session.ts';
import type { TextScroll } from '../session/lab-state.ts';
import { isBefore, stepContaining, stepMarkers } from './step-markers.ts';

/** A step counts as being read once its marker is above this fraction of the window's height. */
const READING_LINE = 0.4;
/** The step card updates this long after scrolling stops, so it doesn't flip through every step. */
const SETTLE_MS = 150;
/**
 * How long to wait for a smooth scroll to finish. On a busy page, it can pause beyond `SETTLE_MS`.
 */
const ARRIVAL_MS = 3_000;
/** The attributes on the root element that mean the lab or an editor is covering the text. */
const COVERS = ['data-lab-sheet', 'data-lab-wide', 'data-lab-editing'];

/** Scrolling the text selects a step on the card, and navigating on the card scrolls the text. */
export function syncSteps(session: LabSession): void {
  const ids = new Set(session.words.steps.map(({ id }) => id));
  const markers = stepMarkers().filter(({ dataset }) => ids.has(dataset['step'] ?? ''));
  if (markers.length === 0) return;
  // The jump to an anchor comes before the lab starts, so treat it as a pending scroll.
  let section = isAnchorInStep() ? undefined : sectionInView(markers);
  /** The marker or block that the card has just scrolled to. */
  let followed: HTMLElement | undefined;
  /** The position that the text is scrolling to, and when to stop waiting for it. */
  let goal: { y: number; untilMs: number } | undefined;
  /** Where to scroll once the text is visible again. */
  let target: HTMLElement | undefined;
  let move: TextScroll | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const handleScrollEnd = (): void => {
    if (goal && Math.abs(scrollY - goal.y) > 2 && performance.now() < goal.untilMs)
      return checkSoon();
    goal = undefined;
    // After scrolling to a step, keep it selected. If its section is short, the next step's marker
    // is already above the reading line.
    const hasArrived = followed !== undefined && isAtTop(followed);
    followed = undefined;
    // Don't select a step while the lab is starting, because it's about to open its current step.
    if (isCovered() || session.steps.peek().length === 0) return;
    const previous = section;
    section = sectionInView(markers);
    if (section !== previous && !hasArrived) session.showStep(section.dataset['step']);
  };
  const checkSoon = (): void => {
    clearTimeout(timer);
    timer = setTimeout(handleScrollEnd, SETTLE_MS);
  };
  const follow = (behavior: ScrollBehavior): void => {
    if (target === undefined || isCovered()) return;
    const marker = target;
    target = undefined;
    // After an Undo within a step, the reader keeps their place.
    if (move === undefined && marker === sectionInView(markers)) return;
    followed = (move === 'read-on' && firstUnreadBefore(marker)) || marker;
    const top = Math.round(followed.getBoundingClientRect().top - readableArea().top);
    // A long smooth scroll can stall on a busy page, which would select a step on the way.
    const isFar = Math.abs(top) > innerHeight;
    const end = document.documentElement.scrollHeight - innerHeight;
    const y = Math.max(0, Math.min(scrollY + top, end));
    goal =
      isFar || behavior === 'instant' ? undefined : { y, untilMs: performance.now() + ARRIVAL_MS };
    // `scrollIntoView` would also scroll the page around an embedded chapter.
    scrollBy({ top, behavior: isFar ? 'instant' : behavior });
  };

  addEventListener('scroll', checkSoon, { passive: true });
  session.steps.subscribe(checkSoon);
  session.onNavigate.add((id, how) => {
    target = markers.find(({ dataset }) => dataset['step'] === id);
    move = how;
    const isMotionReduced = matchMedia('(prefers-reduced-motion: reduce)').matches;
    // A rewind navigates to several steps in a row, so defer the scroll and follow only the last.
    queueMicrotask(() => follow(isMotionReduced ? 'instant' : 'smooth'));
  });
  // Closing the sheet makes the browser restore its old scroll position, so scroll a frame later.
  new MutationObserver(() => requestAnimationFrame(() => follow('instant'))).observe(
    document.documentElement,
    { attributeFilter: COVERS },
  );
}

/** Whether the URL names an anchor in a step's section, other than a step link. */
function isAnchorInStep(): boolean {
  const anchor = document.getElementById(location.hash.slice(1));
  return anchor !== null && !anchor.dataset['step'] && stepContaining(anchor) !== undefined;
}

function sectionInView(markers: readonly HTMLElement[]): HTMLElement {
  const line = innerHeight * READING_LINE;
  return markers.findLast((marker) => marker.getBoundingClientRect().top < line) ?? markers[0]!;
}

/** The part of the window between the site's header and the docked card or the phone's bar. */
function readableArea(): { top: number; bottom: number } {
  const padding = getComputedStyle(document.documentElement).scrollPaddingTop;
  const covers = [...document.querySelectorAll<HTMLElement>('.q-dock.is-docked, .split-jump')];
  const covered = Math.max(0, ...covers.map(({ offsetHeight }) => offsetHeight));
  return { top: Number.parseFloat(padding) || 0, bottom: innerHeight - covered };
}

/**
 * The first block before `marker` that the reader hasn't fully scrolled into view. If a heading
 * directly precedes that block, returns the heading.
 */
function firstUnreadBefore(marker: HTMLElement): HTMLElement | undefined {
  const { bottom } = readableArea();
  const blocks = [...marker.parentElement!.children].filter(
    (block) => isBefore(block, marker) && block.clientHeight > 0,
  ) as HTMLElement[];
  const at = blocks.findIndex((block) => block.getBoundingClientRect().bottom > bottom);
  if (at < 0) return undefined;
  return blocks[at - 1]?.matches('.sl-heading-wrapper') ? blocks[at - 1] : blocks[at];
}

function isCovered(): boolean {
  return COVERS.some((name) => document.documentElement.hasAttribute(name));
}

/** Whether a marker is near the top of the window, or as near as the page can scroll. */
function isAtTop(marker: HTMLElement): boolean {
  const { top } = marker.getBoundingClientRect();
  const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
  return top >= 0 && (top < innerHeight * READING_LINE || isAtEnd);
}
