/*
 * Sizes the terminal. At a prompt it is wider than its viewport, so that tables stay whole and
 * scroll sideways; line-wrapper.ts wraps everything else, and on a phone the tables too. A
 * full-screen program gets the viewport.
 */
import type { FitAddon } from '@xterm/addon-fit';
import type { Terminal } from '@xterm/xterm';
import { labScale } from '../../ui/lab-scale.ts';
import { onResize } from '../../ui/on-resize.ts';
import { TTY_COLUMNS } from './line-wrapper.ts';

/**
 * Fixed, because at another width xterm.js would reflow lines that are already wrapped. The widest
 * table is that of `etcdctl endpoint status`, which needs about 280 columns during an alarm.
 */
const BUFFER_COLUMNS = 300;
/** Large type, as in Present, leaves a wide terminal with few columns, so this is in pixels. */
const NARROW_BELOW_PX = 640;
/** How many columns stay in view to the right of the cursor. */
const MARGIN_COLUMNS = 8;
/** For estimating the width of a terminal that hasn't been visible yet, as on a phone. */
const ESTIMATE = { cellPx: 7.3, marginsPx: 50 };
/** Enlarged, the terminal's text matches the diagram's, which keeps more rows in view. */
const DIAGRAM_FONT_PX = 12;
/** reveal-marks.ts sends the last one, when it scrolls for the reader. */
const READER_EVENTS = ['wheel', 'pointerdown', 'touchstart', 'keydown', 'q-reveal'];
/** The limit on scroll corrections. Each causes a render, so a failing one would loop forever. */
const CORRECTIONS_MAX = 30;

export interface TerminalSize {
  /** The terminal size reported to programs. */
  readonly columns: number;
  readonly rows: number;
  readonly wrapColumns: number;
  /** Too narrow to read a table by scrolling sideways. */
  readonly isNarrow: boolean;
}

/**
 * Fits the terminal to its element now, after each resize or change of the lab's scale, and when a
 * full-screen program starts or ends. Returns a function that stops it.
 */
export function autoFit(
  place: HTMLElement,
  terminal: Terminal,
  fit: FitAddon,
  onFit: (size: TerminalSize) => void,
): () => void {
  let columnsInView = Math.floor((innerWidth - ESTIMATE.marginsPx) / ESTIMATE.cellPx);
  columnsInView = Math.max(20, Math.min(columnsInView, terminal.cols));
  // For a few frames after a resize, xterm.js scrolls by the old height and treats the result as
  // the reader's choice. So the terminal is held at its end until the reader next touches it.
  let staysAtEnd = false;
  let corrections = 0;
  const release = (): void => void (staysAtEnd = false);
  const listening = new AbortController();
  const options = { capture: true, passive: true, signal: listening.signal };
  for (const type of READER_EVENTS) place.addEventListener(type, release, options);
  const refit = (): void => {
    const room = place.clientWidth > 0 ? fit.proposeDimensions() : undefined;
    columnsInView = room?.cols || columnsInView;
    const rows = room?.rows || terminal.rows;
    const { type, viewportY, baseY } = terminal.buffer.active;
    const isFilled = type === 'alternate';
    staysAtEnd ||= viewportY === baseY;
    corrections = 0;
    terminal.resize(isFilled ? columnsInView : BUFFER_COLUMNS, rows);
    // The last column is left for the cursor.
    const wrapColumns = Math.min(columnsInView, BUFFER_COLUMNS) - 1;
    const isNarrow = (place.clientWidth || innerWidth) < NARROW_BELOW_PX;
    onFit({ columns: isFilled ? columnsInView : TTY_COLUMNS, rows, wrapColumns, isNarrow });
    widen(terminal, columnsInView);
  };
  const fontSize = terminal.options.fontSize!;
  const stopScaling = labScale.subscribe((scale) => {
    terminal.options.fontSize = Math.max(fontSize, Math.round(DIAGRAM_FONT_PX * scale));
    refit();
  });
  const stopResizing = onResize([place], refit);
  const mark = (): void => markCut(place);
  place.addEventListener('scroll', mark, { passive: true, signal: listening.signal });
  let hasMoved = false;
  const listeners = [
    terminal.buffer.onBufferChange(refit),
    // A key that types something asks for the prompt, even in those frames.
    terminal.onKey(() => ([staysAtEnd, corrections] = [true, 0])),
    terminal.onCursorMove(() => (hasMoved = true)),
    terminal.onRender(() => {
      widen(terminal, columnsInView);
      if (staysAtEnd && corrections < CORRECTIONS_MAX && scrollToEnd(terminal)) corrections++;
      // A screen reader scrolls without any of `READER_EVENTS`.
      if (terminal.options.screenReaderMode) release();
      if (hasMoved) follow(place, terminal, columnsInView);
      hasMoved = false;
      mark();
    }),
  ];
  return () => {
    stopScaling();
    stopResizing();
    listening.abort();
    for (const listener of listeners) listener.dispose();
  };
}

/** Returns false if the end was already in view. */
export function scrollToEnd(terminal: Terminal): boolean {
  const { baseY, viewportY } = terminal.buffer.active;
  if (viewportY === baseY) return false;
  // The scroll bar can be at its end while the rows aren't. Moving it makes xterm.js resync them.
  terminal.scrollLines(-1);
  terminal.scrollToBottom();
  return true;
}

/**
 * Sizes the scrollable area to the longest visible line, so it only scrolls sideways when needed.
 */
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

/**
 * Scrolls sideways to bring the cursor into view, showing as much of the line's start as possible.
 */
function follow(place: HTMLElement, terminal: Terminal, columnsInView: number): void {
  const column = terminal.buffer.active.cursorX;
  const first = place.scrollLeft / cellOf(terminal);
  if (column >= first && column < first + columnsInView) return;
  const start = Math.max(0, column - columnsInView + MARGIN_COLUMNS);
  place.scrollLeft = start * cellOf(terminal);
}

/**
 * Sets `data-cut` for the stylesheet if lines overflow to the right, since phones show no
 * scrollbar.
 */
function markCut(place: HTMLElement): void {
  const { scrollWidth, scrollLeft, clientWidth } = place;
  place.toggleAttribute('data-cut', scrollWidth - scrollLeft - clientWidth > 1);
}

/** The width of a character, in pixels. */
function cellOf(terminal: Terminal): number {
  const screen = terminal.element?.querySelector<HTMLElement>('.xterm-screen');
  return (screen?.offsetWidth ?? 0) / terminal.cols || 1;
}
