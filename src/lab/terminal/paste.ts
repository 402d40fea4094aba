import type { Terminal } from '@xterm/xterm';

/**
 * Applies bracketed paste to text pasted into a full-screen program, so that vi inserts the text
 * instead of running it as commands. vi can't enable bracketed paste itself, because the lab uses
 * that mode to detect a shell prompt.
 */
export function bracketFullScreenPastes(terminal: Terminal, parent: HTMLElement): void {
  const onPaste = (event: ClipboardEvent): void => {
    const text = event.clipboardData?.getData('text/plain');
    if (!text || terminal.buffer.active.type !== 'alternate') return;
    event.preventDefault();
    event.stopPropagation();
    terminal.input(`\x1b[200~${text.replaceAll('\x1b', '').replace(/\r?\n/g, '\r')}\x1b[201~`);
  };
  parent.addEventListener('paste', onPaste, { capture: true });
}
