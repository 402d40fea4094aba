/* What each key does in a presentation, given what has the focus. It needs no DOM. */

export type Action = 'forward' | 'back' | 'blank' | 'full-screen' | 'escape';

/**
 * - `page`: anything that uses no keys, and any control that the presenter only clicked.
 * - `control` and `widget`: reached with Tab. A widget, such as a slider, uses the arrow keys.
 * - `prompt`: a terminal with nothing typed. Once something is, it's a `field`.
 * - `program`: an editor, a pager, a dialog or a menu. These use Escape too.
 */
export type Focus = 'page' | 'control' | 'widget' | 'prompt' | 'field' | 'program';

export type Press = Pick<KeyboardEvent, 'altKey' | 'ctrlKey' | 'key' | 'metaKey' | 'shiftKey'>;

const ANYWHERE = undefined;
const NOT_TYPING: readonly Focus[] = ['page', 'control', 'widget'];
const WITHOUT_ARROWS: readonly Focus[] = ['page', 'control', 'prompt'];

/** A clicker sends the page keys or the arrows. Its other buttons send F5, Escape, and B or `.`. */
const KEYS: Readonly<Record<string, readonly [Action, where: readonly Focus[] | undefined]>> = {
  PageDown: ['forward', ANYWHERE],
  PageUp: ['back', ANYWHERE],
  ArrowRight: ['forward', WITHOUT_ARROWS],
  ArrowDown: ['forward', WITHOUT_ARROWS],
  ArrowLeft: ['back', WITHOUT_ARROWS],
  // At a prompt, it brings back the previous command.
  ArrowUp: ['back', ['page', 'control']],
  ' ': ['forward', ['page']],
  b: ['blank', NOT_TYPING],
  B: ['blank', NOT_TYPING],
  '.': ['blank', NOT_TYPING],
  F5: ['full-screen', ANYWHERE],
  Escape: ['escape', [...NOT_TYPING, 'prompt', 'field']],
};

/** Undefined if the key belongs to the browser, or to what has the focus. */
export function actionOf(press: Press, focus: Focus): Action | undefined {
  const { altKey, ctrlKey, key, metaKey, shiftKey } = press;
  const [action, where] = KEYS[key] ?? [];
  if (altKey || ctrlKey || metaKey || where?.includes(focus) === false) return undefined;
  if (!shiftKey || (action !== 'forward' && action !== 'back')) return action;
  // With Shift, the others select text, or scroll the terminal.
  return key === ' ' ? 'back' : undefined;
}
