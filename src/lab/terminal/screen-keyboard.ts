/*
 * A phone's on-screen keyboard composes words instead of sending keystrokes. xterm.js reads its
 * text field after a delay, and drops or duplicates whatever was typed in the meantime
 * (https://github.com/xtermjs/xterm.js/issues/3600). So we convert each change to the field into
 * keystrokes immediately. xterm.js still handles physical keyboards and desktop IMEs.
 */
import type { Terminal } from '@xterm/xterm';

/** The `keyCode` that browsers report for a key handled by an IME. */
const TAKEN_KEY_CODE = 229;
const DELETE = '\x7f';

/** Forwards on-screen keyboard input. `around` is an ancestor that captures the events first. */
export function readScreenKeyboard(terminal: Terminal, around: HTMLElement): void {
  const field = terminal.textarea;
  if (field === undefined || !matchMedia('(pointer: coarse)').matches) return;
  let isKey = false;
  let before = '';
  const listen = <Name extends keyof HTMLElementEventMap>(
    name: Name,
    take: (event: HTMLElementEventMap[Name]) => boolean,
  ): void => {
    const listener = (event: HTMLElementEventMap[Name]): void => {
      if (take(event)) event.stopPropagation();
    };
    around.addEventListener(name, listener, { capture: true });
  };
  listen('keydown', (event) => {
    isKey = event.keyCode !== TAKEN_KEY_CODE;
    return !isKey;
  });
  listen('keyup', () => (isKey = false));
  for (const name of ['compositionstart', 'compositionupdate', 'compositionend'] as const) {
    listen(name, () => true);
  }
  listen('beforeinput', () => {
    before = field.value;
    return false;
  });
  listen('input', () => {
    if (isKey) return false;
    const keys = keysBetween(before, field.value);
    if (keys !== '') terminal.input(keys);
    return true;
  });
}

/** The keystrokes that turn `before` into `after`: backspaces, then the new text. */
export function keysBetween(before: string, after: string): string {
  const [old, next] = [[...before], [...after]];
  let same = 0;
  while (same < old.length && old[same] === next[same]) same++;
  return DELETE.repeat(old.length - same) + next.slice(same).join('').replaceAll('\n', '\r');
}
