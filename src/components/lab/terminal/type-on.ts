/** The parts of a page whose buttons are pressed between two commands. */
const BETWEEN_COMMANDS =
  'q-run, .q-steps, .q-dialog, .q-failure, .q-record, .q-timeline, .q-undo, .q-queue, .q-maximize';

/**
 * After clicking Run, Go on or Start over, readers type the next command right away. Its first
 * letter moves the focus to the terminal. Otherwise the line would be lost, and its spaces and
 * Enter would click the button again.
 */
export function typeOn(lab: HTMLElement): void {
  // The keyboard of a phone appears for a text field only.
  if (matchMedia('(pointer: coarse)').matches) return;
  let isBetween = false;
  document.addEventListener('click', ({ target }) => {
    isBetween = target instanceof Element && target.closest(BETWEEN_COMMANDS) !== null;
  });
  document.addEventListener('keydown', ({ key, target, ctrlKey, metaKey, altKey }) => {
    if (!isBetween || !/^[a-z]$/i.test(key) || ctrlKey || metaKey || altKey) return;
    // A button that is gone leaves its focus to the page.
    const isHere = target === document.body || target instanceof HTMLButtonElement;
    const terminal = lab.querySelector<HTMLElement>('.q-screen:not([hidden]) textarea');
    if (isHere) terminal?.focus({ preventScroll: true });
  });
}
