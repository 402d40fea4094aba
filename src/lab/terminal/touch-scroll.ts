import type { Terminal } from '@xterm/xterm';

/**
 * Adds vertical touch scrolling, because xterm.js only handles wheel events. The browser handles
 * horizontal scrolling: see `touch-action` in terminal.css.
 */
export function scrollByTouch(place: HTMLElement, terminal: Terminal): void {
  let fromPx = 0;
  place.addEventListener('pointerdown', ({ clientY }) => (fromPx = clientY));
  place.addEventListener('pointermove', ({ clientY, pointerType }) => {
    const screen = terminal.element?.querySelector<HTMLElement>('.xterm-screen');
    if (pointerType !== 'touch' || !screen) return;
    const linePx = screen.offsetHeight / terminal.rows;
    const lines = Math.trunc((fromPx - clientY) / linePx);
    fromPx -= lines * linePx;
    if (terminal.buffer.active.type === 'normal') terminal.scrollLines(lines);
    else turnWheel(screen, lines);
  });
}

/** Sends one wheel event per line, which xterm.js passes to a full-screen program as arrow keys. */
function turnWheel(screen: HTMLElement, lines: number): void {
  const deltaY = Math.sign(lines);
  const turn = { deltaY, deltaMode: WheelEvent.DOM_DELTA_LINE, bubbles: true, cancelable: true };
  for (let left = Math.abs(lines); left > 0; left--) {
    screen.dispatchEvent(new WheelEvent('wheel', turn));
  }
}
