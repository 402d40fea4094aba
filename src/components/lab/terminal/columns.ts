/*
 * How many columns a terminal has. At a prompt more than are in view, so that the wide tables of
 * the trade stay whole: the lines then scroll sideways, and follow the cursor. A program that fills
 * the screen gets what is in view.
 */
import type { FitAddon } from '@xterm/addon-fit';
import type { Terminal } from '@xterm/xterm';
import { onResize } from '../on-resize.ts';

/** `crictl ps` needs 188, `etcdctl endpoint status -w table` 145. */
const PROMPT_COLUMNS = 190;
/** So many columns stay in view on either side of the cursor. */
const MARGIN_COLUMNS = 8;

/**
 * Fits the terminal to its place now, whenever the place changes, and whenever a program takes the
 * whole screen or gives it back.
 *
 * Shape: a function that ends it
 */
export function keepFitting(place: HTMLElement, terminal: Terminal, fit: FitAddon): () => void {
  let columnsInView = terminal.cols;
  // Output that comes while a terminal is shown again and is smaller now can leave its end out of
  // view: xterm.js still scrolls by the old height, and takes that for the reader's wish.
  let staysAtEnd = false;
  const refit = (): void => {
    const room = place.clientWidth > 0 ? fit.proposeDimensions() : undefined;
    if (room === undefined) return;
    columnsInView = room.cols;
    const { type, viewportY, baseY } = terminal.buffer.active;
    const isFilled = type === 'alternate';
    staysAtEnd = viewportY === baseY;
    terminal.resize(isFilled ? room.cols : Math.max(room.cols, PROMPT_COLUMNS), room.rows);
    widen(terminal, columnsInView);
  };
  refit();
  const stopResizing = onResize([place], refit);
  const mark = (): void => markCut(place);
  place.addEventListener('scroll', mark, { passive: true });
  let hasMoved = false;
  const listeners = [
    terminal.buffer.onBufferChange(refit),
    terminal.onCursorMove(() => (hasMoved = true)),
    terminal.onRender(() => {
      widen(terminal, columnsInView);
      if (staysAtEnd) terminal.scrollToBottom();
      staysAtEnd = false;
      if (hasMoved) follow(place, terminal, columnsInView);
      hasMoved = false;
      mark();
    }),
  ];
  return () => {
    stopResizing();
    place.removeEventListener('scroll', mark);
    for (const listener of listeners) listener.dispose();
  };
}

/** Makes the paper as wide as its longest line, so that nothing scrolls without need. */
function widen(terminal: Terminal, columnsInView: number): void {
  const { active } = terminal.buffer;
  let columns = active.cursorX + 1;
  for (let row = 0; row < terminal.rows; row++) {
    const line = active.getLine(active.viewportY + row)?.translateToString(true) ?? '';
    columns = Math.max(columns, line.length);
  }
  const isWide = columns > columnsInView;
  terminal.element!.style.width = isWide ? `${Math.ceil(columns * cellOf(terminal))}px` : '';
}

/** Scrolls until the cursor is in view: to the start of the line, where it can be. */
function follow(place: HTMLElement, terminal: Terminal, columnsInView: number): void {
  const column = terminal.buffer.active.cursorX;
  const first = place.scrollLeft / cellOf(terminal);
  if (column >= first && column < first + columnsInView) return;
  const start = Math.max(0, column - columnsInView + MARGIN_COLUMNS);
  place.scrollLeft = start * cellOf(terminal);
}

/** Tells the style sheet whether lines go on beyond the right edge: a phone shows no bar there. */
function markCut(place: HTMLElement): void {
  const { scrollWidth, scrollLeft, clientWidth } = place;
  place.toggleAttribute('data-cut', scrollWidth - scrollLeft - clientWidth > 1);
}

/** The width of a character. Units: pixels. */
function cellOf(terminal: Terminal): number {
  const screen = terminal.element?.querySelector<HTMLElement>('.xterm-screen');
  return (screen?.offsetWidth ?? 0) / terminal.cols || 1;
}
