/* Where a figure draws its requests when they don't move. */
import type { Path } from '../../../labs/host/protocol/figure.ts';
import { CROSS, DOT_RADIUS } from '../../diagram/dots.ts';
import { lengthOf, pointAlong, type Point, type Route } from '../../diagram/ring/geometry.ts';
import { bottom, right } from '../../diagram/shapes/geometry.ts';
import type { Drawing } from '../../diagram/shapes/shapes.ts';
import { listWires, stopShort } from '../../diagram/traffic/index.ts';
import type { Still } from './layouts.ts';

type Request = Still['requests'][number];

export interface StillMarks {
  readonly dots: readonly (Point & Pick<Request, 'kind'>)[];
  readonly crosses: readonly Point[];
}

/** How far along their wires the dots of one kind would like to be. */
const SHARES = [0.8, 0.55, 0.3];
/** The other places that a dot may take. */
const OTHER_SHARES = Array.from({ length: 23 }, (_, at) => 0.06 + at * 0.04);
const GAP = 4;

/**
 * A request is on its longest wire, and has a cross at its end if it failed. Requests that fail in
 * one place share a cross, and a dot is left out if its wire is full.
 */
export function placeStillMarks(drawing: Drawing, requests: readonly Request[]): StillMarks {
  const messages = requests.flatMap((request, at) => {
    const { kind } = request;
    const share = SHARES[requests.slice(0, at).filter((earlier) => earlier.kind === kind).length]!;
    const paths: Path[] = [request, ...(request.followUps?.[0] ?? [])];
    return paths
      .map(({ error, hops }) => ({ error, kind, share, wires: listWires(drawing, hops) }))
      .filter(({ wires }) => wires.length > 0);
  });

  const crosses: Point[] = [];
  for (const { error, wires } of messages) {
    const end = stopShort(wires.at(-1)!).at(-1)!;
    if (error !== undefined && isApart(end, crosses, 2 * CROSS.radius)) crosses.push(end);
  }

  const dots: StillMarks['dots'][number][] = [];
  const isFree = (place: Point): boolean =>
    !isInBox(drawing, place) &&
    isApart(place, dots, 2 * DOT_RADIUS + GAP) &&
    isApart(place, crosses, DOT_RADIUS + CROSS.radius + GAP);
  for (const { error, kind, share, wires } of messages) {
    const place = listPlaces(wires, error === undefined ? share : share / 2).find(isFree);
    if (place) dots.push({ ...place, kind });
  }
  return { dots, crosses };
}

/** The best one comes first. */
function listPlaces(wires: readonly Route[], share: number): Point[] {
  const longest = wires.reduce((best, wire) => (lengthOf(wire) > lengthOf(best) ? wire : best));
  const others = OTHER_SHARES.toSorted((a, b) => Math.abs(a - share) - Math.abs(b - share));
  return [share, ...others].map((along) => pointAlong(longest, along));
}

function isApart({ x, y }: Point, others: readonly Point[], distance: number): boolean {
  return others.every((other) => Math.hypot(other.x - x, other.y - y) >= distance);
}

/** A wire may pass under a box, whose text the dot would cover. */
function isInBox({ boxes }: Drawing, { x, y }: Point): boolean {
  return boxes.some(
    (box) => box.kind !== 'card' && x > box.x && x < right(box) && y > box.y && y < bottom(box),
  );
}
