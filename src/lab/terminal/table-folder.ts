/*
 * Fits tables to a narrow terminal, without leaving out a value. Columns first move closer.
 * Those that still don't fit continue below, at the same place in every row:
 *
 *     NAME                   READY  STATUS
 *       RESTARTS  AGE
 *     shop-5d8f7c9b6d-h9tp5  1/1    Running
 *       0         2m
 *
 * etcdctl's ruled tables have too many columns for that, so each value gets its heading instead.
 */
import { isHeading } from './table-cells.ts';

const INDENT = '  ';
const GAP = 2;
const BORDER = /^\+[-+]+\+$/;
const RULED_ROW = /^\| .* \|$/;

interface Column {
  readonly start: number;
  /** Where the next column starts. */
  readonly end: number;
  /** Of its longest value. */
  readonly width: number;
}

export class TableFolder {
  /** A table may arrive in pieces, as from `kubectl get --watch`, so these outlast a call. */
  #columns: readonly Column[] = [];
  #headings: readonly string[] = [];

  /** The screen rows of each line, of one table or several. A border has none. */
  fold(lines: readonly string[], width: number): string[][] {
    return splitTables(lines).flatMap((table) => this.#foldTable(table, width));
  }

  #foldTable(lines: readonly string[], width: number): string[][] {
    const fits = lines.every(({ length }) => length <= width);
    if (isRuled(lines[0]!)) return fits ? lines.map((line) => [line]) : this.#label(lines, width);

    const isContinued =
      !startsTable(lines[0]!) && lines.every((line) => isAligned(line, this.#columns));
    if (!isContinued) this.#columns = fits ? [] : findColumns(lines);
    if (this.#columns.length === 0) return lines.map((line) => [line]);
    return lines.map((line) => stack(line, this.#columns, width));
  }

  #label(lines: readonly string[], width: number): string[][] {
    const lastRow = lines.findLastIndex((line) => RULED_ROW.test(line));
    return lines.map((line, at) => {
      if (BORDER.test(line)) return [];
      const cells = line
        .slice(1, -1)
        .split('|')
        .map((cell) => cell.trim());
      if (isHeading(line)) {
        this.#headings = cells;
        return at < lastRow ? [] : flow(cells, width);
      }
      if (cells.length !== this.#headings.length) return flow(cells, width);
      const fields = cells.map((cell, column) => cell && `${this.#headings[column]}: ${cell}`);
      return flow(fields, width);
    });
  }
}

function isRuled(line: string): boolean {
  return BORDER.test(line) || RULED_ROW.test(line);
}

/** A row of `ss` can be all capitals too, but has numbers. */
function startsTable(line: string): boolean {
  return !isRuled(line) && isHeading(line) && !/\d/.test(line);
}

/** Two commands on one line print their tables with nothing between them. */
function splitTables(lines: readonly string[]): string[][] {
  const tables: string[][] = [];
  for (const line of lines) {
    const table = tables.at(-1);
    if (table && !startsTable(line) && isRuled(line) === isRuled(table[0]!)) table.push(line);
    else tables.push([line]);
  }
  return tables;
}

/** A column starts after two positions that are blank in every line. */
function findColumns(lines: readonly string[]): Column[] {
  const filled: boolean[] = [];
  for (const line of lines) {
    for (let at = 0; at < line.length; at++) filled[at] ||= line[at] !== ' ';
  }
  const outline = filled.map((isFilled) => (isFilled ? 'x' : ' ')).join('');
  const starts = [
    0,
    ...[...outline.matchAll(/x {2,}(?=x)/g)].map((gap) => gap.index + gap[0].length),
  ];
  // The rows under a heading that arrives alone may be wider than it is.
  const keepsPadding = lines.length === 1 && startsTable(lines[0]!);
  return starts.map((start, at) => {
    const end = starts[at + 1] ?? Infinity;
    const isPadded = keepsPadding && end !== Infinity;
    const width = isPadded ? end - start - GAP : outline.slice(start, end).trimEnd().length;
    return { start, end, width };
  });
}

/** Whether every value lies within its column. The last one may have any length. */
function isAligned(line: string, columns: readonly Column[]): boolean {
  return (
    columns.length > 1 &&
    columns.slice(0, -1).every(({ start, end, width }) => {
      return line.slice(start + width, end).trim() === '' && line[end] !== ' ';
    })
  );
}

function stack(line: string, columns: readonly Column[], width: number): string[] {
  const cells = columns.map((column) =>
    line
      .slice(column.start, column.end)
      .trimEnd()
      .padEnd(Math.min(column.width, width - GAP)),
  );
  const tightWidth = columns.reduce((sum, column) => sum + column.width + 1, -1);
  const looseWidth = tightWidth + columns.length - 1;
  // One space between columns is harder to read than two, but easier than a second row.
  if (tightWidth <= width && looseWidth > width) return [cells.join(' ').trimEnd()];
  const rows = flow(cells, width);
  const last = rows.findLastIndex((row) => row.trim() !== '');
  return [...rows.slice(0, last), rows[last]!.trimEnd()];
}

/** Puts as many cells on each row as fit, and indents every row but the first. */
function flow(cells: readonly string[], width: number): string[] {
  const [first = '', ...others] = cells.filter((cell) => cell !== '');
  const rows = [first];
  for (const cell of others) {
    const joined = rows.at(-1) + ' '.repeat(GAP) + cell;
    if (joined.length <= width) rows[rows.length - 1] = joined;
    else rows.push(INDENT + cell);
  }
  return rows;
}
