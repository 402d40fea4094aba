import { bottom, right, type Point, type Rect } from '../../../src/diagram/shapes/geometry.ts';
import type { Box, Drawing, Line } from '../../../src/diagram/shapes/shapes.ts';

/**
 * Everything in a drawing that overlaps, is clipped or is crossed by a line. The tests check
 * thousands of drawings, so the loops over pairs allocate nothing unless they find a flaw.
 */
export function geometryFlaws({ boxes, height, lines, width }: Drawing): string[] {
  const canvas = { x: 0, y: 0, width, height };
  const flaws: string[] = [];
  const ids = new Set<string>();
  for (const { id } of [...boxes, ...lines]) {
    if (ids.has(id)) flaws.push(`${id} is drawn twice`);
    ids.add(id);
  }
  const areas = boxes.map(rectOf);
  for (const [at, box] of boxes.entries()) {
    flaws.push(...boxFlaws(canvas, box));
    for (let later = at + 1; later < boxes.length; later++) {
      if (overlaps(areas[at]!, areas[later]!)) flaws.push(...overlapFlaws(box, boxes[later]!));
    }
  }
  const obstacles = boxes.flatMap(obstaclesOf);
  return [...flaws, ...lines.flatMap((line) => lineFlaws(canvas, obstacles, line))];
}

/** An area that no line may cross. */
interface Obstacle {
  readonly name: string;
  readonly area: Rect;
}

/** Only figures, which draw no switches, have narrower cards. */
const LIVE_CARD_WIDTH_MIN = 98;

interface Mark extends Rect {
  readonly text: string;
}

/** A box's texts, and its icon and switch as if they were texts. */
function marksOf(box: Box): Mark[] {
  const marks = box.texts.map((one) => markOf(one, one.quorum ? 'quorum' : one.text));
  if (box.tile) marks.push(markOf(box.tile, 'icon'));
  if (box.power) marks.push(markOf(box.power, 'switch'));
  return marks;
}

function markOf({ height, width, x, y }: Rect, text: string): Mark {
  return { x, y, width, height, text };
}

function obstaclesOf(box: Box): Obstacle[] {
  return box.kind === 'card' || box.kind === 'note'
    ? marksOf(box).map((one) => ({ name: `"${one.text}"`, area: rectOf(one) }))
    : [{ name: box.id, area: rectOf(box) }];
}

function boxFlaws(canvas: Rect, box: Box): string[] {
  const { id, kind } = box;
  const [area, texts] = [rectOf(box), marksOf(box)];
  // Readers choose the names of objects and programs, so only those may be shortened.
  const isFixedText =
    (kind === 'component' && box.target?.type !== 'program') || kind === 'meter' || kind === 'card';
  const flaws = contains(canvas, area) ? [] : [`${id} is outside the drawing`];
  const isHost = kind === 'card' ? box.target?.type === 'host' : box.host && kind === 'component';
  if (isHost && box.width >= LIVE_CARD_WIDTH_MIN && !box.power)
    flaws.push(`${id} has no room for its switch`);
  for (const [at, one] of texts.entries()) {
    if (!contains(area, one)) flaws.push(`"${one.text}" sticks out of ${id}`);
    if (one.text === '') flaws.push(`${id} has no room for a text`);
    if (isFixedText && one.text.includes('…')) flaws.push(`"${one.text}" is cut short in ${id}`);
    for (const other of texts.slice(at + 1)) {
      if (overlaps(one, other)) flaws.push(`"${one.text}" overlaps "${other.text}" in ${id}`);
    }
  }
  return flaws;
}

/** Two boxes may overlap only if the first is a card, and the second is inside it. */
function overlapFlaws(box: Box, later: Box): string[] {
  const area = rectOf(later);
  if (box.kind !== 'card' || !contains(rectOf(box), area))
    return [`${box.id} overlaps ${later.id}`];
  return marksOf(box)
    .filter((one) => overlaps(one, area))
    .map(({ text }) => `${later.id} covers "${text}"`);
}

function lineFlaws(canvas: Rect, obstacles: readonly Obstacle[], { id, points }: Line): string[] {
  if (points.length < 2) return [`${id} has no length`];
  const flaws: string[] = [];
  for (let at = 1; at < points.length; at++) {
    const segment = rectBetween(points[at - 1]!, points[at]!);
    if (segment.width > 0 && segment.height > 0) flaws.push(`${id} is diagonal`);
    if (!contains(canvas, segment)) flaws.push(`${id} is outside the drawing`);
    for (const { area, name } of obstacles) {
      if (overlaps(segment, area)) flaws.push(`${id} crosses ${name}`);
    }
  }
  return flaws;
}

/** Boxes and texts come in many shapes, which makes reading their fields slow. */
function rectOf({ height, width, x, y }: Rect): Rect {
  return { x, y, width, height };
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
