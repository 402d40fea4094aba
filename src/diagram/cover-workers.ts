import type { Scene } from '../../labs/host/protocol/protocol.ts';
import { isNarrow, type Point } from './shapes/geometry.ts';
import type { Drawing } from './shapes/shapes.ts';

export interface CoveredDrawing {
  readonly drawing: Drawing;
  /**
   * The top left corner of the freed area, which extends to the drawing's right and bottom edges.
   */
  readonly corner: Point;
}

/**
 * Takes the workers and their connections out of the Architecture view, to make room for a panel.
 * Returns undefined for the phone layout, where kubectl is below the workers.
 */
export function coverWorkers(drawing: Drawing, { machines }: Scene): CoveredDrawing | undefined {
  const ids = machines.filter(({ role }) => role === 'worker').map(({ name }) => `host/${name}`);
  const cards = drawing.boxes.filter(({ id }) => ids.includes(id));
  if (cards.length === 0 || isNarrow(drawing.width)) return undefined;
  const left = Math.min(...cards.map(({ x }) => x));
  const top = Math.min(...cards.map(({ y }) => y));
  const isCovered = ([x, y]: Point): boolean => x >= left && y >= top;
  const boxes = drawing.boxes.filter(({ id, x, y }) => id !== 'tunnel' && !isCovered([x, y]));
  const lines = drawing.lines.filter(
    ({ kind, points }) => kind !== 'tunnel' && !points.some(isCovered),
  );
  return { drawing: { ...drawing, boxes, lines }, corner: [left, top] };
}
