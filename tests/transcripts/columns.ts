/** `kubectl get` leaves three spaces between columns, and `kubectl describe` two. */
const GAP_MAX = 3;

/**
 * Applies `change` to each line, with a tab between the cells of a table row. A column in which a
 * cell changed is padded again, so its width doesn't depend on the old values.
 */
export function mapRows(lines: readonly string[], change: (row: string) => string): string[] {
  const result: string[] = [];
  while (result.length < lines.length) {
    const rest = lines.slice(result.length);
    const starts = cellStarts(rest[0]!);
    if (starts.length === 1) {
      result.push(change(rest[0]!));
      continue;
    }
    const end = rest.findIndex((line) => !isRowOf(starts, line));
    result.push(...mapTable(end === -1 ? rest : rest.slice(0, end), starts, change));
  }
  return result;
}

/** A cell starts after two or more spaces. Indentation belongs to the first cell. */
function cellStarts(line: string): number[] {
  if (line.includes('\t')) return [0];
  return [0, ...[...line.matchAll(/(?<=\S {2,})\S/g)].map(({ index }) => index)];
}

/** A row may have empty cells, but no cell outside the table's columns. */
function isRowOf(starts: readonly number[], line: string): boolean {
  const own = cellStarts(line);
  const spans = (start: number): boolean => start > 0 && /\S/.test(line.slice(start - 2, start));
  return own.length > 1 && own.every((start) => starts.includes(start)) && !starts.some(spans);
}

function mapTable(
  lines: readonly string[],
  starts: readonly number[],
  change: (row: string) => string,
): string[] {
  const before = lines.map((line) =>
    starts.map((start, column) => line.slice(start, starts[column + 1]).trimEnd()),
  );
  const after = before.map((cells) => change(cells.join('\t')).split('\t'));
  const widths = starts.map((start, column) => {
    if (column === starts.length - 1) return 0;
    const width = starts[column + 1]! - start;
    if (after.every((cells, row) => cells[column] === before[row]![column])) return width;
    return widest(after, column) + Math.min(GAP_MAX, width - widest(before, column));
  });
  return after.map((cells, row) => {
    const padded = cells.map((cell, column) => cell.padEnd(widths[column]!)).join('');
    return padded.trimEnd() + /\s*$/.exec(lines[row]!)![0];
  });
}

function widest(rows: readonly string[][], column: number): number {
  return Math.max(...rows.map((cells) => cells[column]!.length));
}
