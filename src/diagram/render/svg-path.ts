import type { Point } from '../shapes/geometry.ts';

const CORNER = 5;

/** A line through the points with rounded corners. It stops `shortBy` pixels before the last. */
export function linePath(points: readonly Point[], shortBy = 0): string {
  const commands = points.slice(1).map((point, at) => {
    const [before, after] = [points[at]!, points[at + 2]];
    if (!after) return `L${toward(point, before, shortBy).join()}`;
    const radius = Math.min(CORNER, distance(point, before) / 2, distance(point, after) / 2);
    const [entry, exit] = [toward(point, before, radius), toward(point, after, radius)];
    return `L${entry.join()}Q${point.join()} ${exit.join()}`;
  });
  return `M${points[0]!.join()}${commands.join('')}`;
}

/** The two sides of an arrowhead at the end of a line. */
export function arrowPath(points: readonly Point[], size: number): string {
  const tip = points.at(-1)!;
  const before = points.at(-2)!;
  const length = distance(tip, before) || 1;
  const [dx, dy] = [((before[0] - tip[0]) * size) / length, ((before[1] - tip[1]) * size) / length];
  const corner = (side: number): string =>
    round([tip[0] + dx + side * dy, tip[1] + dy - side * dx]).join();
  return `M${corner(0.62)}L${tip.join()}L${corner(-0.62)}`;
}

/** The middle of the line's longest segment. */
export function midpoint(points: readonly Point[]): Point {
  const segments = points.slice(1).map((point, at) => [points[at]!, point] as const);
  const [start, end] = segments.reduce((a, b) => (distance(...b) > distance(...a) ? b : a));
  return toward(start, end, distance(start, end) / 2);
}

/** The same line, ending `by` pixels earlier. It never loses more than its last segment. */
export function shortenLine(points: readonly Point[], by: number): Point[] {
  return [...points.slice(0, -1), toward(points.at(-1)!, points.at(-2)!, by)];
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a[0] - b[0], a[1] - b[1]);
}

function toward(from: Point, to: Point, by: number): Point {
  const share = Math.min(1, by / (distance(from, to) || 1));
  return round([from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share]);
}

function round([x, y]: Point): Point {
  return [Math.round(x * 10) / 10, Math.round(y * 10) / 10];
}
