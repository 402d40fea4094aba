/*
 * On a narrow screen, the lab opens as a full-window sheet. Opening it adds a history entry, so
 * Back closes it and restores the scroll position. While `data-lab-sheet` is set, the stylesheets
 * hide the page underneath, including from the keyboard and screen readers.
 *
 * In an iframe it adds no entry. The history is shared with the parent page and its other frames,
 * so going back could undo their latest move, and leave the sheet open.
 */

import { embedding } from './embedding.ts';

const narrow = matchMedia('(width < 64rem)');

/**
 * Calls `act` if the lab fits beside the text now, and each time the window becomes wide enough.
 */
export function whenBesideText(act: () => void): void {
  const check = (): void => {
    if (!narrow.matches) act();
  };
  narrow.addEventListener('change', check);
  check();
}

/** Calls `act` once, as soon as the lab has no room beside the text. */
export function whenNarrow(act: () => void): void {
  if (narrow.matches) act();
  else narrow.addEventListener('change', act, { once: true });
}

/** Whether the lab has no room beside the text. */
export function isNarrow(): boolean {
  return narrow.matches;
}

/** Reads the history state, so the sheet stays open across a reload. */
export function isSheetOpen(): boolean {
  const { isLabOpen } = (history.state ?? {}) as { isLabOpen?: boolean };
  return narrow.matches && (isLabOpen === true || embedding() === 'lab');
}

/** Called once the sheet has uncovered the text, with what had the focus before it opened. */
export const onSheetClose = new Set<(opener: Element | null) => void>();

/** Going back takes a moment. Meanwhile, this has the latest request. */
let wanted: 'closed' | 'open' | undefined;

/** Returns false if the lab is beside the text and needs no sheet. */
export function openSheet(): boolean {
  wanted &&= 'open';
  if (narrow.matches && !isSheetOpen()) {
    if (window !== top) history.replaceState({ ...history.state, isLabOpen: true }, '');
    else history.pushState({ isLabOpen: true }, '');
    showSheet();
    // A sheet that opens as the frame loads mustn't scroll the parent page.
    if (window !== top && navigator.userActivation?.isActive) revealFrameTop();
  }
  return narrow.matches;
}

/** Scrolls the parent page, if it has to, so that the sheet's header and task are in view. */
function revealFrameTop(): void {
  // The sheet is fixed, and Chromium doesn't scroll a parent page to a fixed element.
  const marker = document.createElement('div');
  marker.style.cssText = `position: absolute; top: ${scrollY}px; width: 1px; height: 1px`;
  document.documentElement.append(marker);
  marker.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  marker.remove();
}

export function closeSheet(): void {
  if (!isSheetOpen() || embedding() === 'lab') return;
  if (window !== top) {
    history.replaceState({ ...history.state, isLabOpen: false }, '');
    showSheet();
    return;
  }
  // Going back twice would leave the step, or the page.
  if (wanted === undefined) history.back();
  wanted = 'closed';
}

/** What had the focus when the sheet was opened. */
let opener: Element | null = null;

function showSheet(): void {
  const root = document.documentElement;
  const isOpen = isSheetOpen();
  if (isOpen === root.hasAttribute('data-lab-sheet')) return;
  if (isOpen) opener = document.activeElement;
  root.toggleAttribute('data-lab-sheet', isOpen);
  const next = isOpen ? document.querySelector('.q-stage') : opener;
  // An embedded lab mustn't steal the focus from its parent page.
  if (next instanceof HTMLElement && embedding() !== 'lab') next.focus({ preventScroll: true });
  if (!isOpen) for (const listener of onSheetClose) listener(opener);
}

addEventListener('popstate', () => {
  const isReopened = wanted === 'open';
  wanted = undefined;
  if (isReopened) openSheet();
  showSheet();
});
// Going back may have led to another document, from which the reader has returned.
addEventListener('pageshow', () => (wanted = undefined));
// A lab-only embed has no text, so it shows the sheet whenever it's narrow.
if (embedding() === 'lab') narrow.addEventListener('change', showSheet);
showSheet();
