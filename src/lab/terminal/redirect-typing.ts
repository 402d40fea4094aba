/** The controls that readers typically click between two commands. */
const BETWEEN_COMMANDS =
  'q-run, .q-md-block, .q-steps, .q-dialog, .q-failure, .q-record, .q-timeline, .q-undo, ' +
  '.q-history, ' +
  '.q-queue, .q-wait, .q-maximize, .q-incident-actions, .q-frame-foot, .q-frame-head, .q-task-help';
const FIELD = '#lab :is(.q-screen:not([hidden]), .q-first-screen) textarea';

/**
 * After clicking Run, Go on or Start over, readers type the next command right away. Its first
 * letter moves the focus to the terminal. Otherwise the line would be lost, and its spaces and
 * Enter would click the button again. Ctrl-C also goes there, unless there's a selection to copy.
 *
 * @param isBetween whether such a click led to this document
 */
export function redirectTyping(isBetween: boolean): void {
  // A phone only shows its keyboard for a text field, so there are no stray keys to redirect.
  if (matchMedia('(pointer: coarse)').matches) return;
  const noteClick = ({ target }: MouseEvent): void => {
    isBetween = target instanceof Element && target.closest(BETWEEN_COMMANDS) !== null;
  };
  // Listen in the capture phase, because the click may remove its button from the page.
  addEventListener('click', noteClick, { capture: true });
  document.addEventListener('keydown', (event) => {
    const { key, target, ctrlKey, metaKey, altKey } = event;
    const isForTerminal = ctrlKey
      ? key === 'c' && !getSelection()?.toString()
      : /^[a-z]$/i.test(key);
    if (!isBetween || !isForTerminal || metaKey || altKey) return;
    // If the button was removed, the focus is on the body. The frame focuses a step's start.
    const isHere =
      target instanceof Element &&
      target.matches('body, button, h1, h2, [role=slider], [data-step], [data-keeps-focus]');
    const terminal = document.querySelector<HTMLElement>(FIELD);
    if (!isHere || terminal === null) return;
    terminal.focus({ preventScroll: true });
    // A letter's text follows the focus, but Ctrl-C has none. An open dialog keeps the focus.
    if (ctrlKey && document.activeElement === terminal)
      terminal.dispatchEvent(new KeyboardEvent('keydown', event));
  });
}
