/* Without a stepper, scrolling selects a step, and selecting a step scrolls the text. */
import { isBefore } from '../../lab/session/page/step-markers.ts';
import { isNarrow } from '../../ui/sheet.ts';
import type { TextScroll } from '../model/chapter.ts';
import { drawProgress } from './draw-frame.ts';
import { findAnchor, findUnreadClosing, frame, goForward, selectStep } from './frame.ts';
import { onSelect, onStepsChange } from './frame.ts';
import { checkSelectedOptions, findStepPage } from './open-questions.ts';

/** A step counts as being read once it begins above this fraction of the window's height. */
const READING_LINE = 0.4;
/** The selection changes this long after scrolling stops, so it doesn't flip through every step. */
const SETTLE_MS = 150;
/**
 * How long to wait for a smooth scroll to finish. On a busy page, it can pause beyond `SETTLE_MS`.
 */
const ARRIVAL_MS = 3_000;
/** The attributes on the root element that mean the text isn't on screen as one page. */
const COVERS = ['data-lab-sheet', 'data-lab-wide', 'data-lab-editing', 'data-paged'];

/** The step that was in view when scrolling last stopped. */
let section = 0;
/** The anchor or block that the text has just been scrolled to. */
let followed: HTMLElement | undefined;
/** The position that the text is scrolling to, and when to stop waiting for it. */
let goal: { y: number; untilMs: number } | undefined;
/** Where to scroll once the text is visible again. */
let pending: { anchor: HTMLElement | undefined; move: TextScroll } | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

export function followScroll(): void {
  addEventListener('scroll', checkSoon, { passive: true });
  onStepsChange.add(() => {
    section = 0;
    followed = frame.steps.map(findAnchor).find((one) => `#${one?.id}` === location.hash);
    // The browser may already have jumped to an anchor, or restored the position.
    if (scrollY > 0) checkSoon();
  });
  onSelect.add((move) => {
    if (move === undefined) return;
    pending = { anchor: findAnchor(frame.steps[frame.at]), move };
    // A rewind selects several steps in a row, so defer the scroll and follow only the last.
    queueMicrotask(() => follow('smooth'));
  });
  // Closing the sheet makes the browser restore its old scroll position, so scroll a frame later.
  new MutationObserver(() => requestAnimationFrame(() => follow('instant'))).observe(
    document.documentElement,
    { attributeFilter: COVERS },
  );
}

/** Selects a step, and keeps it selected until the text is scrolled to another section. */
export function holdStep(at: number): void {
  section = sectionInView();
  selectStep(at);
}

/** What Next does. After the last step, it leads through the rest of the chapter. */
export function readOn(): void {
  if (checkSelectedOptions(findStepPage(frame.steps[frame.at]))) return;
  const closing = findUnreadClosing();
  if (closing) scrollText(closing, 'instant');
  else goForward();
}

/** The part of the window between the frame's head and its foot or the docked card. */
function readableArea(): { top: number; bottom: number } {
  // In a very low window, the head scrolls with the text and covers none of it.
  const heightOf = (selector: string): number => {
    const bar = document.querySelector<HTMLElement>(selector);
    return bar && getComputedStyle(bar).position === 'fixed' ? bar.offsetHeight : 0;
  };
  const padding = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop);
  return {
    top: (padding || 0) + heightOf('.q-frame-head'),
    bottom: innerHeight - heightOf('.q-frame-foot') - heightOf('.q-dock.is-docked'),
  };
}

function checkSoon(): void {
  clearTimeout(timer);
  timer = setTimeout(handleScrollEnd, SETTLE_MS);
}

function handleScrollEnd(): void {
  if (goal && Math.abs(scrollY - goal.y) > 2 && performance.now() < goal.untilMs)
    return checkSoon();
  goal = undefined;
  // After scrolling to a step, keep it selected. If its section is short, the next step already
  // begins above the reading line.
  const top = followed?.getBoundingClientRect().top ?? -1;
  const hasArrived = top >= 0 && top < readingLine();
  followed = undefined;
  if (isCovered()) return;
  const previous = section;
  section = sectionInView();
  if (section !== previous && !hasArrived) selectStep(section);
  else drawProgress();
}

function follow(behavior: ScrollBehavior): void {
  if (pending === undefined || isCovered()) return;
  const { anchor, move } = pending;
  pending = undefined;
  if (!anchor || (move === 'return' && anchor === findAnchor(frame.steps[sectionInView()]))) return;
  const unread = move === 'read-on' ? firstUnreadBefore(anchor) : undefined;
  // Text from before the step that just passed would leave the page behind the card.
  const passed = findAnchor(frame.steps[frame.at - 1]);
  const isExplanation = unread && passed && isBefore(passed, unread);
  scrollText(isExplanation ? unread : anchor, behavior);
}

/** Brings `target` to the top of the text without changing the selected step. */
export function scrollText(target: HTMLElement, behavior: ScrollBehavior): void {
  followed = target;
  // If the reader scrolls away before this settles, wherever they stop counts as a new section.
  section = -1;
  const top = Math.round(followed.getBoundingClientRect().top - readableArea().top);
  // A long smooth scroll can stall on a busy page, which would select a step on the way.
  const isFar = Math.abs(top) > innerHeight;
  const isMotionReduced = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const isSmooth = behavior === 'smooth' && !isFar && !isMotionReduced;
  const y = Math.max(0, Math.min(scrollY + top, scrollEnd()));
  goal = isSmooth ? { y, untilMs: performance.now() + ARRIVAL_MS } : undefined;
  // `scrollIntoView` would also scroll the page around an embedded chapter.
  scrollBy({ top, behavior: isSmooth ? 'smooth' : 'instant' });
}

function scrollEnd(): number {
  return document.documentElement.scrollHeight - innerHeight;
}

/** At the end of the page, a short last step can't be scrolled any higher. */
function readingLine(): number {
  return innerHeight * (scrollY > 0 && scrollY >= scrollEnd() - 1 ? 1 : READING_LINE);
}

function sectionInView(): number {
  const line = readingLine();
  const tops = frame.steps.map((step) => findAnchor(step)?.getBoundingClientRect().top ?? line);
  return Math.max(
    0,
    tops.findLastIndex((top) => top < line),
  );
}

/**
 * The first block before `anchor` that the reader hasn't fully scrolled into view. If a heading
 * directly precedes that block, returns the heading.
 */
function firstUnreadBefore(anchor: HTMLElement): HTMLElement | undefined {
  const { bottom } = readableArea();
  const blocks = [...anchor.parentElement!.children].filter(
    (block) => isBefore(block, anchor) && block.clientHeight > 0,
  ) as HTMLElement[];
  const at = blocks.findIndex((block) => block.getBoundingClientRect().bottom > bottom);
  return blocks[at - 1]?.matches('.sl-heading-wrapper') ? blocks[at - 1] : blocks[at];
}

function isCovered(): boolean {
  // Each of these stays set after a resize, but applies at only one width.
  const unused = isNarrow() ? 'data-lab-wide' : 'data-lab-sheet';
  return COVERS.some((name) => name !== unused && document.documentElement.hasAttribute(name));
}
