import { charge, COST } from '../../cluster/kernel/index.ts';
import { charWidth, textWidth } from '../editor/width.ts';
import type { TextBuffer } from './buffer.ts';

const TAB = 8;

/** The parts of a buffer needed to render it. */
export type ViewSource = Pick<TextBuffer, 'column' | 'current' | 'line' | 'lines'>;

export interface View {
  readonly lines: readonly string[];
  readonly row: number;
  readonly column: number;
}

/**
 * Keeps the cursor visible, recentring the text when it would leave the screen. Long lines are
 * clipped, with `<` and `>` marking the hidden parts.
 */
export class Viewport {
  #top = 0;

  show(buffer: ViewSource, rows: number, columns: number): View {
    if (buffer.line < this.#top || buffer.line >= this.#top + rows) {
      this.#top = Math.max(0, buffer.line - Math.floor(rows / 2));
    }
    const before = textWidth(expand(buffer.current.slice(0, buffer.column)));
    const from = startOf(before, columns);
    const lines = buffer.lines
      .slice(this.#top, this.#top + rows)
      .map((line, at) => part(line, this.#top + at === buffer.line ? from : 0, columns));
    return { lines, row: buffer.line - this.#top, column: before - from };
  }
}

/** The horizontal scroll offset that keeps the cursor visible. */
function startOf(cursor: number, columns: number): number {
  if (cursor < columns - 1) return 0;
  const step = columns - TAB;
  return Math.floor((cursor - TAB) / step) * step;
}

/**
 * Drawing a line only counts as CPU work if it has more characters than this, so ordinary editing
 * takes no simulated time.
 */
const LONG_LINE = 65_536;

/** Expands tabs to spaces and shows control characters as `^X`. */
function expand(line: string): string {
  if (line.length > LONG_LINE) charge(line.length * COST.copy);
  const cells = line
    .replace(/[\0-\b\n-\u001f]/g, (char) => `^${String.fromCharCode(char.charCodeAt(0) + 64)}`)
    .split('\t');
  const last = cells.pop()!;
  return cells.map((cell) => cell + ' '.repeat(TAB - (textWidth(cell) % TAB))).join('') + last;
}

function part(line: string, from: number, columns: number): string {
  const whole = expand(line);
  let [out, at] = ['', 0];
  for (const char of whole) {
    const width = charWidth(char);
    if (at >= from && at + width <= from + columns) out += char;
    at += width;
    if (at > from + columns) break;
  }
  if (from > 0) out = `<${out.slice(1)}`;
  return at > from + columns ? `${out.slice(0, -1)}>` : out;
}
