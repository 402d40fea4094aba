import { onSheetClose } from '../../ui/sheet.ts';

/** The panels whose buttons go away when they've done their job, such as Hint and Solve. */
const PANELS = '.q-checklist, .q-task-card, .q-steps, .q-incident-card';

/**
 * When the focused button of a panel is removed or disabled, the focus moves to the panel's first
 * line. Otherwise a screen reader would lose its place, and start again at the top of the page.
 */
export function keepFocus(): void {
  onSheetClose.add(() => queueMicrotask(keepFocusInText));
  let observer: MutationObserver | undefined;
  document.addEventListener('focusin', ({ target }) => {
    observer?.disconnect();
    const control = target as Element;
    const panel = control.closest<HTMLElement>(PANELS);
    if (panel === null) return;
    observer = new MutationObserver(() => {
      if (control.isConnected && !control.matches(':disabled')) return;
      observer?.disconnect();
      if (document.activeElement !== document.body && document.activeElement !== control) return;
      const place = panel.querySelector<HTMLElement>('.q-checklist-title, h3') ?? panel;
      place.tabIndex = -1;
      place.toggleAttribute('data-keeps-focus', true);
      place.focus({ preventScroll: true });
    });
    observer.observe(panel, { attributeFilter: ['disabled'], childList: true, subtree: true });
  });
}

/**
 * Closing the sheet goes back in the history. If that URL has a fragment, the browser then clears
 * the focus that the sheet has just returned. The control that opened the sheet may also be gone.
 */
function keepFocusInText(): void {
  const places = [document.activeElement, document.querySelector('.q-frame-open')];
  const restore = (): void => {
    for (const place of places) {
      const isLost = document.hasFocus() && document.activeElement === document.body;
      if (isLost && place instanceof HTMLElement) place.focus({ preventScroll: true });
    }
  };
  requestAnimationFrame(() => setTimeout(restore));
}
