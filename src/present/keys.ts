/* Listens for the keys of a presenter's clicker. key-actions.ts says what each one does. */
import { isRendered } from '../ui/is-rendered.ts';
import { actionOf, type Action, type Focus, type Press } from './key-actions.ts';

/** Each of these closes itself on Escape. */
const OVERLAYS =
  'dialog:modal, :popover-open:not([popover=manual]), .q-dropdown-panel:not([hidden]), ' +
  '.q-figure-menu[open]';
const FIELDS = 'textarea, input:not([type=checkbox], [type=radio], [type=range]), .cm-editor';
const WIDGETS =
  'input, select, .q-terminals, .q-view-stage, .q-why-panel, [role=tablist], [role=slider], ' +
  '.q-present-lines';
const CONTROLS = 'button, summary, [role=button]';
const MODIFIERS = new Set(['Shift', 'Control', 'Alt', 'Meta']);

interface Options {
  /** An action that's missing leaves its keys alone. */
  readonly actions: Partial<Record<Exclude<Action, 'blank'>, () => void>>;
  readonly readTerminal: () => Focus;
}

export function listenForKeys({ actions, readTerminal }: Options): void {
  const page = document.documentElement;
  const setBlank = (isBlank: boolean): void => void page.toggleAttribute('data-blank', isBlank);
  const handlers = { ...actions, blank: () => setBlank(true) };
  /** A click leaves the focus behind, and the clicker has to keep working after one. */
  let isTabbing = false;
  let takenKey: string | undefined;

  function findFocus(target: Element): Focus {
    if (target.closest('.q-screen') && target.matches('textarea')) return readTerminal();
    if (target.closest(FIELDS)) return 'program';
    if (!isTabbing) return 'page';
    if (hasOverlay()) return 'program';
    return target.closest(WIDGETS) ? 'widget' : target.closest(CONTROLS) ? 'control' : 'page';
  }

  function findHandler(event: KeyboardEvent): (() => void) | undefined {
    const { ctrlKey, key, metaKey } = event;
    // The room has yet to see the screen, so this key does nothing else.
    if (page.hasAttribute('data-blank'))
      return ctrlKey || metaKey || MODIFIERS.has(key) ? undefined : () => setBlank(false);
    const target = event.target as Element;
    if (key === 'Tab') isTabbing = true;
    const action = actionOf(event, findFocus(target));
    if (action === 'forward' || action === 'back') isTabbing &&= !actions[action];
    return action === 'escape' && hasOwnEscape(target) ? undefined : action && handlers[action];
  }

  function handleKey(event: KeyboardEvent): void {
    const handler = event.isComposing ? undefined : findHandler(event);
    takenKey = handler && event.key;
    if (!handler) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    // A held key would queue one action after another.
    if (!event.repeat) handler();
  }

  // In the capture phase, so that nothing else acts on the same key.
  addEventListener('keydown', handleKey, true);
  // A button is clicked when Space comes back up.
  addEventListener('keyup', (event) => event.key === takenKey && event.preventDefault(), true);
  addEventListener('pointerdown', () => (isTabbing = false), true);
  addEventListener('click', ({ isTrusted }) => isTrusted && setBlank(false), true);
  // However often a key was pressed while the page was loading, it was meant once.
  const early = (window as { quorateLastPress?: Press }).quorateLastPress;
  const action = early && actionOf(early, 'page');
  if (action === 'forward' || action === 'back') queueMicrotask(() => actions[action]?.());
}

const hasOverlay = (): boolean => [...document.querySelectorAll(OVERLAYS)].some(isRendered);

/** A strip returns to the present. */
function hasOwnEscape(target: Element): boolean {
  return hasOverlay() || target.matches('[data-looking-back] [role=slider]');
}
