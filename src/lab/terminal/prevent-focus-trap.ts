import type { Terminal } from '@xterm/xterm';

const MODIFIERS = new Set(['Shift', 'Control', 'Alt', 'Meta']);

/**
 * Stops the terminal from trapping keyboard focus. Ctrl+K or Cmd+K opens the site's search, and Esc
 * followed by Tab moves to the next control.
 *
 * At a prompt, Esc only starts an escape sequence, so it's held back until the next key. Otherwise
 * the shell would still be waiting for the rest of the sequence when the reader returns.
 */
export function preventFocusTrap(terminal: Terminal): void {
  let isAfterEscape = false;
  let isHeld = false;
  terminal.attachCustomKeyEventHandler((event) => {
    const { type, key, ctrlKey, metaKey } = event;
    if ((ctrlKey || metaKey) && key.toLowerCase() === 'k') return false;
    // xterm.js would send ^V instead of letting the browser paste.
    if (ctrlKey && !event.altKey && key.toLowerCase() === 'v') return false;
    if (type !== 'keydown' || MODIFIERS.has(key)) return true;
    if (key === 'Tab' && isAfterEscape) {
      isHeld = false;
      return false;
    }
    if (isHeld) terminal.input('\x1b');
    isAfterEscape = key === 'Escape';
    // A full-screen program such as vi needs Esc immediately.
    isHeld = isAfterEscape && terminal.buffer.active.type === 'normal';
    return !isHeld;
  });
  terminal.textarea?.addEventListener('blur', () => {
    isAfterEscape = isHeld = false;
  });
}
