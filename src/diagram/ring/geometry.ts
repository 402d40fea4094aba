const SAMPLE_PX = 6;
const CURVE_LEGS = 16;

/** In pixels from the top left of the drawing. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Rect extends Point {
  readonly width: number;
  readonly height: number;
}

/** A link's path, as a polyline of at least two points. */
export type Route = readonly Point[];

export function centreOf(place: Rect): Point {
  return { x: place.x + place.width / 2, y: place.y + place.height / 2 };
}

export function rectAround(centre: Point, size: { width: number; height: number }): Rect {
  const { width, height } = size;
  return { x: centre.x - width / 2, y: centre.y - height / 2, width, height };
}

/** Moves each edge outwards, or inwards if `byPx` is negative. */
export function grow({ x, y, width, height }: Rect, byPx: number): Rect {
  return { x: x - byPx, y: y - byPx, width: width + 2 * byPx, height: height + 2 * byPx };
}

/** The line between two cards' centres, clipped to their edges. */
export function routeBetween(from: Rect, to: Rect): Route {
  return [exitPoint(from, centreOf(to)), exitPoint(to, centreOf(from))];
}

/** Where a line from a card's centre to a point crosses the card's edge. */
export function exitPoint(place: Rect, toward: Point): Point {
  const centre = centreOf(place);
  const dx = toward.x - centre.x;
  const dy = toward.y - centre.y;
  const part = Math.min(
    dx === 0 ? Infinity : place.width / 2 / Math.abs(dx),
    dy === 0 ? Infinity : place.height / 2 / Math.abs(dy),
  );
  return { x: centre.x + dx * part, y: centre.y + dy * part };
}

export function lengthOf(route: Route): number {
  return legsOf(route).reduce((sum, leg) => sum + leg.length, 0);
}

/** The point at fraction `part` of the route: 0 is the start and 1 the end. */
export function pointAlong(route: Route, part: number): Point {
  let left = lengthOf(route) * part;
  for (const { from, to, length } of legsOf(route)) {
    if (left <= length) return interpolate(from, to, length === 0 ? 0 : left / length);
    left -= length;
  }
  return route.at(-1)!;
}

/** The section of a route between two fractions of its length, including any corners. */
export function sliceRoute(route: Route, fromPart: number, toPart: number): Route {
  const total = lengthOf(route);
  let at = 0;
  const corners = legsOf(route).flatMap(({ to, length }) => {
    at += length / total;
    return at > fromPart && at < toPart - 0.001 ? [to] : [];
  });
  return [pointAlong(route, fromPart), ...corners, pointAlong(route, toPart)];
}

/** Offsets a route to the right of its direction of travel. */
export function offsetRoute(route: Route, byPx: number): Route {
  const sides = legsOf(route).map(({ from, to, length }) => ({
    x: -(to.y - from.y) / (length || 1),
    y: (to.x - from.x) / (length || 1),
  }));
  return route.map(({ x, y }, index) => {
    const before = sides[index - 1] ?? sides[index]!;
    const after = sides[index] ?? before;
    // A corner moves further than `byPx`, so that both legs stay parallel to the originals.
    const stretch = byPx / (1 + before.x * after.x + before.y * after.y || 1);
    return { x: x + (before.x + after.x) * stretch, y: y + (before.y + after.y) * stretch };
  });
}

/** The route's direction at fraction `part`, in degrees clockwise from the x-axis. */
export function directionAt(route: Route, part: number): number {
  const from = pointAlong(route, Math.max(0, part - 0.01));
  const to = pointAlong(route, Math.min(1, part + 0.01));
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

interface Leg {
  readonly from: Point;
  readonly to: Point;
  readonly length: number;
}

function legsOf(route: Route): Leg[] {
  return route.slice(1).map((to, index) => {
    const from = route[index]!;
    return { from, to, length: Math.hypot(to.x - from.x, to.y - from.y) };
  });
}

export function interpolate(from: Point, to: Point, part: number): Point {
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

export function overlaps(a: Rect, b: Rect, gap = 0): boolean {
  return (
    a.x < b.x + b.width + gap &&
    b.x < a.x + a.width + gap &&
    a.y < b.y + b.height + gap &&
    b.y < a.y + a.height + gap
  );
}

/** Whether a route comes within `gap` of a rectangle. */
export function touches(route: Route, place: Rect, gap = 0): boolean {
  return legsOf(route).some(({ from, to, length }) => {
    const steps = Math.ceil(length / SAMPLE_PX) || 1;
    for (let step = 0; step <= steps; step++)
      if (overlaps({ ...interpolate(from, to, step / steps), width: 0, height: 0 }, place, gap))
        return true;
    return false;
  });
}

/** A quadratic curve, as short straight legs. */
export function curve(from: Point, control: Point, to: Point): Route {
  return Array.from({ length: CURVE_LEGS + 1 }, (_, index) => {
    const part = index / CURVE_LEGS;
    return interpolate(interpolate(from, control, part), interpolate(control, to, part), part);
  });
}
