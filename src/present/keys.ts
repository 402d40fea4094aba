/* The keys of a presenter's clicker. */

const DIRECTIONS: Readonly<Record<string, 'forward' | 'back'>> = {
  PageDown: 'forward',
  ArrowRight: 'forward',
  PageUp: 'back',
  ArrowLeft: 'back',
};
/** These use the arrow keys themselves. */
const USES_ARROWS =
  'input, textarea, select, .q-terminals, .q-view-stage, [role=tablist], [role=slider], ' +
  '.q-present-lines';
/** These use the page keys too. */
const USES_PAGES = 'dialog, .cm-editor';

export function listenForKeys(
  go: (direction: 'forward' | 'back') => void,
  isProgramOpen: () => boolean,
): void {
  const handleKey = (event: KeyboardEvent): void => {
    const { altKey, ctrlKey, key, metaKey, repeat, shiftKey } = event;
    const [direction, target] = [DIRECTIONS[key], event.target as Element];
    if (!direction || altKey || ctrlKey || metaKey || shiftKey) return;
    if (target.closest(USES_PAGES) || (target.closest('.q-screen') && isProgramOpen())) return;
    if (key.startsWith('Arrow') && target.closest(USES_ARROWS)) return;
    event.preventDefault();
    event.stopPropagation();
    // A held key would queue one action after another.
    if (!repeat) go(direction);
  };
  // In the capture phase, so that the terminal doesn't receive the key.
  addEventListener('keydown', handleKey, true);
  // However often a key was pressed while the page was blank, it was meant once.
  const early = DIRECTIONS[(window as { quorateLastKey?: string }).quorateLastKey ?? ''];
  if (early) queueMicrotask(() => go(early));
}
