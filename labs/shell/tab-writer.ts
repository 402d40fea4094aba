import { charge } from '../cluster/kernel/index.ts';

export interface TabStyle {
  readonly minWidth: number;
  readonly padding: number;
  /**
   * The largest width so far of each column. Reuse the array across calls so columns never shrink.
   */
  readonly remembered?: number[];
}

/** The tables of `kubectl get`. Source: cli-runtime printers/tabwriter.go */
export const tableStyle: TabStyle = { minWidth: 6, padding: 3 };
/** The indented text of `kubectl describe`. Source: kubectl pkg/describe `tabbedString` */
export const textStyle: TabStyle = { minWidth: 0, padding: 2 };

/**
 * Aligns tab-terminated cells. A column spans the consecutive lines that have a cell in that
 * position. Text after a line's last tab isn't in any column and is never padded.
 *
 * Source: Go's text/tabwriter, plus the remembered widths of github.com/liggitt/tabwriter
 */
export function alignTabs(text: string, style: TabStyle): string {
  const isClosed = text.endsWith('\n');
  const lines = (isClosed ? text.slice(0, -1) : text).split('\n').map((line) => line.split('\t'));
  charge(lines.length * 20);
  const out: string[] = [];
  format(lines, 0, lines.length, [], style, out);
  return out.join('\n') + (isClosed ? '\n' : '');
}

/** Formats the lines from `from` to `to`. `widths` holds the leading columns already sized. */
function format(
  lines: readonly (readonly string[])[],
  from: number,
  to: number,
  widths: readonly number[],
  style: TabStyle,
  out: string[],
): void {
  const column = widths.length;
  let written = from;
  for (let at = from; at < to; at++) {
    if (column >= lines[at]!.length - 1) continue;
    for (; written < at; written++) out.push(pad(lines[written]!, widths));
    let width = style.minWidth;
    for (; at < to && column < lines[at]!.length - 1; at++) {
      width = Math.max(width, [...lines[at]![column]!].length + style.padding);
    }
    width = remember(style, column, width);
    format(lines, written, at, [...widths, width], style, out);
    written = at;
  }
  for (; written < to; written++) out.push(pad(lines[written]!, widths));
}

function remember({ remembered }: TabStyle, column: number, width: number): number {
  if (remembered === undefined) return width;
  remembered[column] = Math.max(remembered[column] ?? 0, width);
  return remembered[column];
}

function pad(cells: readonly string[], widths: readonly number[]): string {
  return cells
    .map((cell, at) => cell + ' '.repeat(Math.max(0, (widths[at] ?? 0) - [...cell].length)))
    .join('');
}
