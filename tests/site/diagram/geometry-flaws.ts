import { bottom, right, type Point, type Rect } from '../../../src/diagram/shapes/geometry.ts';
import type { Box, Drawing, Line } from '../../../src/diagram/shapes/shapes.ts';

/** Everything in a drawing that overlaps, is clipped or is crossed by a line. */
export function geometryFlaws(drawing: Drawing): string[] {
  const { boxes, lines } = drawing;
  const ids = [...boxes, ...lines].map(({ id }) => id);
  return [
    ...ids.filter((id, at) => ids.indexOf(id) !== at).map((id) => `${id} is drawn twice`),
    ...boxes.flatMap((box) => boxFlaws(drawing, box)),
    ...boxes.flatMap((box, at) => boxes.slice(at + 1).flatMap((later) => pairFlaws(box, later))),
    ...lines.flatMap((line) => lineFlaws(drawing, line)),
  ];
}

function boxFlaws(drawing: Drawing, box: Box): string[] {
  const { id, kind, texts } = box;
  // Readers choose the names of objects and programs, so only those may be shortened.
  const isFixedText =
    (kind === 'component' && box.target?.type !== 'program') || kind === 'meter' || kind === 'card';
  return [
    ...(contains({ ...drawing, x: 0, y: 0 }, box) ? [] : [`${id} is outside the drawing`]),
    ...texts.flatMap((one, at) => [
      ...(contains(box, one) ? [] : [`"${one.text}" sticks out of ${id}`]),
      ...(one.text === '' ? [`${id} has no room for a text`] : []),
      ...(isFixedText && one.text.includes('…') ? [`"${one.text}" is cut short in ${id}`] : []),
      ...texts
        .slice(at + 1)
        .filter((other) => overlaps(one, other))
        .map((other) => `"${one.text}" overlaps "${other.text}" in ${id}`),
    ]),
  ];
}

function pairFlaws(box: Box, later: Box): string[] {
  if (!overlaps(box, later)) return [];
  if (box.kind !== 'card' || !contains(box, later)) return [`${box.id} overlaps ${later.id}`];
  return box.texts
    .filter((one) => overlaps(one, later))
    .map(({ text }) => `${later.id} covers "${text}"`);
}

function lineFlaws(drawing: Drawing, { id, points }: Line): string[] {
  if (points.length < 2) return [`${id} has no length`];
  const obstacles = drawing.boxes.flatMap((box): [string, Rect][] =>
    box.kind === 'card' || box.kind === 'note'
      ? box.texts.map((one) => [`"${one.text}"`, one])
      : [[box.id, box]],
  );
  return points.slice(1).flatMap((point, at) => {
    const segment = rectBetween(points[at]!, point);
    return [
      ...(segment.width > 0 && segment.height > 0 ? [`${id} is diagonal`] : []),
      ...(contains({ ...drawing, x: 0, y: 0 }, segment) ? [] : [`${id} is outside the drawing`]),
      ...obstacles
        .filter(([, area]) => overlaps(segment, area))
        .map(([name]) => `${id} crosses ${name}`),
    ];
  });
}

function rectBetween([x1, y1]: Point, [x2, y2]: Point): Rect {
  return {
    x: Math.min(x1, x2),
    y: Math.min(y1, y2),
    width: Math.abs(x1 - x2),
    height: Math.abs(y1 - y2),
  };
}

/** Neighbouring boxes may overlap by this many pixels because of rounding. */
const TOLERANCE = 0.6;

function overlaps(a: Rect, b: Rect): boolean {
  return (
    a.x < right(b) - TOLERANCE &&
    b.x < right(a) - TOLERANCE &&
    a.y < bottom(b) - TOLERANCE &&
    b.y < bottom(a) - TOLERANCE
  );
}

function contains(outer: Rect, inner: Rect): boolean {
  return (
    inner.x >= outer.x - TOLERANCE &&
    inner.y >= outer.y - TOLERANCE &&
    right(inner) <= right(outer) + TOLERANCE &&
    bottom(inner) <= bottom(outer) + TOLERANCE
  );
}

/** Whether a point is on a box's outline. */
export function touches(box: Rect, [x, y]: Point): boolean {
  const dot = { x, y, width: 0, height: 0 };
  return contains(box, dot) && !overlaps(box, dot);
}
