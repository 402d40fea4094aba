import { charWidth } from './width.ts';

/** A character and its combining marks, with its width in terminal columns. */
export interface Cell {
  readonly text: string;
  readonly width: number;
}

/** A screen position, relative to the start of the prompt. */
export interface ScreenPosition {
  readonly row: number;
  readonly column: number;
}

/** Splits text into the units the cursor moves by: a character plus any combining marks. */
export function splitClusters(text: string): string[] {
  const clusters: string[] = [];
  for (const char of text) {
    if (clusters.length > 0 && charWidth(char) === 0) clusters[clusters.length - 1] += char;
    else clusters.push(char);
  }
  return clusters;
}

/** Renders a cluster for display. Control characters become `^X`, and a tab becomes a space. */
export function makeCell(cluster: string): Cell {
  if (cluster === '\n') return { text: '\n', width: 0 };
  if (cluster === '\t') return { text: ' ', width: 1 };
  if (cluster < ' ') {
    return { text: `^${String.fromCharCode(cluster.charCodeAt(0) + 64)}`, width: 2 };
  }
  return { text: cluster, width: charWidth(cluster) };
}

/** Splits a prompt into cells. Escape sequences, such as colours, have zero width. */
export function promptCells(prompt: string): Cell[] {
  const cells: Cell[] = [];
  for (const piece of prompt.split(/(\u001b\[[\d;?]*[A-Za-z]|\u001b\][^\u0007]*\u0007)/)) {
    if (piece.startsWith('\u001b')) cells.push({ text: piece, width: 0 });
    else cells.push(...splitClusters(piece).map(makeCell));
  }
  return cells;
}

/**
 * Returns the position of each cell, followed by the position after the last one. A cell that
 * doesn't fit wraps to the next row, as does an end position at the right edge.
 */
export function layOut(cells: readonly Cell[], columns: number): ScreenPosition[] {
  const places: ScreenPosition[] = [];
  let row = 0;
  let column = 0;
  for (const cell of cells) {
    if (column + cell.width > columns) {
      row++;
      column = 0;
    }
    places.push({ row, column });
    if (cell.text === '\n') {
      row++;
      column = 0;
    } else column += cell.width;
  }
  places.push(column >= columns ? { row: row + 1, column: 0 } : { row, column });
  return places;
}
