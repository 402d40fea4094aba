/*
 * Places the members of an etcd cluster on a ring, with the workstation at its open side. The
 * layout depends only on the hosts and the size of the stage, so nothing moves when a member fails.
 */
import {
  pointAlong,
  rectAround,
  routeBetween,
  centreOf,
  curve,
  exitPoint,
  lengthOf,
  interpolate,
  overlaps,
  touches,
} from './geometry.ts';
import type { Rect, Point, Route } from './geometry.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface LinkLayout {
  readonly a: string;
  readonly b: string;
  readonly route: Route;
  /** Where the link's button and fault mark go. */
  readonly handle: Point;
}

/** The layout is larger than the stage only if the members can't fit. The stage then scrolls. */
export interface Layout extends Size {
  readonly cards: ReadonlyMap<string, Rect>;
  readonly links: readonly LinkLayout[];
  readonly quorum: Rect;
  readonly legend: Rect & { readonly columns: number };
}

export const WORKSTATION = 'workstation';
export const LEGEND_ROW_PX = 17;

/** Largest first. Cards under 60 px have no room for the term and revision. */
const CARD_SIZES: readonly Size[] = [
  { width: 172, height: 78 },
  { width: 144, height: 72 },
  { width: 110, height: 46 },
];
const STATION: Size = { width: 150, height: 46 };
const QUORUM: Size = { width: 164, height: 60 };
/** Leaves room for a link's handle between two cards. */
const CARD_GAP_PX = 26;
/** Room for the focus ring. */
const MARGIN_PX = 4;
const HANDLE_GAP_PX = 26;
const HANDLE_PARTS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9];

export function layOutRing(members: readonly string[], stage: Size): Layout {
  const isWide = stage.width > stage.height;
  const across = minimumAcross(members.length);
  let size = isWide
    ? { width: Math.max(stage.width, 420), height: Math.max(stage.height, 220, across.height) }
    : { width: Math.max(stage.width, 280, across.width), height: Math.max(stage.height, 360) };
  for (;;) {
    const { area, station, ...frame } = isWide ? wideFrame(size) : tallFrame(size);
    const places = placeMembers(members.length, area, isWide);
    if (places) {
      const cards = new Map([
        [WORKSTATION, station],
        ...members.map((name, at) => [name, places[at]!] as const),
      ]);
      return {
        ...size,
        ...frame,
        cards,
        links: linkAll(cards, centreOf(area), [frame.quorum, frame.legend]),
      };
    }
    size = isWide ? { ...size, width: size.width + 20 } : { ...size, height: size.height + 20 };
  }
}

/** The members alone, as a figure that fits a phone without being scaled down. */
export function layOutFigure(members: readonly string[]): Omit<Layout, 'legend'> {
  const width = Math.max(340, minimumAcross(members.length).width);
  const quorum = { x: (width - QUORUM.width) / 2, y: MARGIN_PX, ...QUORUM };
  const top = QUORUM.height + 18;
  for (let height = members.length > 2 ? 190 : 80; ; height += 20) {
    const area = { x: MARGIN_PX, y: top, width: width - 2 * MARGIN_PX, height };
    const places = placeMembers(members.length, area, false);
    if (!places) continue;
    const cards = new Map(members.map((name, at) => [name, places[at]!]));
    const links = linkAll(cards, centreOf(area), []);
    return { width, height: top + height + MARGIN_PX, quorum, cards, links };
  }
}

/** The route between two hosts, in the direction asked for. */
export function routeOf({ links }: Layout, from: string, to: string): Route | undefined {
  const link = links.find(({ a, b }) => (a === from && b === to) || (a === to && b === from));
  return link && (link.a === from ? link.route : link.route.toReversed());
}

type Frame = Pick<Layout, 'quorum' | 'legend'> & { readonly area: Rect; readonly station: Rect };

function wideFrame({ width, height }: Size): Frame {
  const left = QUORUM.width + Math.min(48, Math.max(16, (width - 500) / 4));
  const legendHeight = 3 * LEGEND_ROW_PX;
  return {
    quorum: { x: 1, y: MARGIN_PX, ...QUORUM },
    legend: {
      x: 1,
      y: height - legendHeight,
      width: QUORUM.width,
      height: legendHeight,
      columns: 2,
    },
    station: { x: MARGIN_PX, y: (height - STATION.height) / 2, ...STATION },
    area: {
      x: left,
      y: MARGIN_PX,
      width: width - left - MARGIN_PX,
      height: height - 2 * MARGIN_PX,
    },
  };
}

function tallFrame({ width, height }: Size): Frame {
  const station = rectAround({ x: width / 2, y: QUORUM.height + 16 + STATION.height / 2 }, STATION);
  const top = station.y + station.height + 44;
  const legend = {
    x: (width - 270) / 2,
    y: height - 2 * LEGEND_ROW_PX,
    width: 270,
    height: 2 * LEGEND_ROW_PX,
    columns: 3,
  };
  return {
    quorum: { x: (width - QUORUM.width) / 2, y: MARGIN_PX, ...QUORUM },
    legend,
    station,
    area: { x: MARGIN_PX, y: top, width: width - 2 * MARGIN_PX, height: legend.y - top - 12 },
  };
}

/** The room that links need between the two sides of the ring. */
function corridorFor(count: number): number {
  return Math.max(40, 13 * count);
}

/**
 * The minimum size across the ring: room for two rows of the smallest cards and the links between
 * them.
 */
function minimumAcross(count: number): Size {
  const { width, height } = CARD_SIZES.at(-1)!;
  const rest = corridorFor(count) + 2 * MARGIN_PX;
  return { width: 2 * width + rest, height: 2 * height + rest };
}

/** `depth` runs from 0 at the workstation's side to 1, and `side` from 0 to 1 across it. */
type Slot = readonly [depth: number, side: number];

function placeMembers(count: number, area: Rect, isWide: boolean): Rect[] | undefined {
  // On a narrow stage, an ellipse of eight or more members leaves no room for links between cards.
  const shapes = [
    ...(isWide || count < 8 ? [ellipseSlots(count)] : []),
    rowSlots(count, 1),
    rowSlots(count, 0.4),
  ];
  for (const card of CARD_SIZES) {
    const [spanX, spanY] = [area.width - card.width, area.height - card.height];
    const corridor = isWide ? spanY - card.height : spanX - card.width;
    if (Math.min(spanX, spanY) < 0 || (count > 1 && corridor < corridorFor(count))) continue;
    for (const slots of shapes) {
      const places = slots.map(([depth, side]) => ({
        x: area.x + spanX * (isWide ? depth : side),
        y: area.y + spanY * (isWide ? side : depth),
        ...card,
      }));
      const isCrowded = places.some((a, at) =>
        places.slice(at + 1).some((b) => overlaps(a, b, CARD_GAP_PX)),
      );
      if (!isCrowded) return places;
    }
  }
  return undefined;
}

function ellipseSlots(count: number): Slot[] {
  if (count === 1) return [[0.5, 0.5]];
  if (count === 2)
    return [
      [0.5, 0],
      [0.5, 1],
    ];
  const angles = Array.from({ length: count }, (_, at) => ((2 * at + 1) * Math.PI) / count);
  const stretch = (values: number[]): number[] => {
    const [low, high] = [Math.min(...values), Math.max(...values)];
    return values.map((value) => (value - low) / (high - low));
  };
  const sides = stretch(angles.map((angle) => -Math.sin(angle)));
  return stretch(angles.map((angle) => -Math.cos(angle))).map((depth, at) => [depth, sides[at]!]);
}

/**
 * Flattens the ring into two rows. With an odd count, the middle member sits between the rows,
 * `overhang` columns beyond their far end.
 */
function rowSlots(count: number, overhang: number): Slot[] {
  const steps = Math.max(1, Math.floor(count / 2) - 1 + (count % 2) * overhang);
  return Array.from({ length: count }, (_, at) => {
    const mirrored = count - 1 - at;
    if (at === mirrored) return [1, 0.5];
    return [Math.min(at, mirrored) / steps, at < mirrored ? 0 : 1];
  });
}

function linkAll(
  cards: ReadonlyMap<string, Rect>,
  centre: Point,
  labels: readonly Rect[],
): LinkLayout[] {
  const names = [...cards.keys()];
  const links = names.flatMap((a, at) =>
    names.slice(at + 1).map((b) => {
      const [from, to] = [cards.get(a)!, cards.get(b)!];
      const others = [...cards.values(), ...labels].filter((one) => one !== from && one !== to);
      return { a, b, route: findRoute(from, to, centre, others) };
    }),
  );
  // Place the handles of short links first, because they have the fewest possible positions.
  const handles = new Map<object, Point>();
  for (const link of links.toSorted((a, b) => lengthOf(a.route) - lengthOf(b.route))) {
    const points = HANDLE_PARTS.map((part) => pointAlong(link.route, part)).filter((point) =>
      [...cards.values(), ...labels].every(
        (card) => !overlaps({ ...point, width: 0, height: 0 }, card, 9),
      ),
    );
    const roomAt = ({ x, y }: Point): number =>
      Math.min(
        HANDLE_GAP_PX,
        ...[...handles.values()].map((other) => Math.hypot(other.x - x, other.y - y)),
      );
    const most = Math.max(...points.map(roomAt));
    const best = points.filter((point) => roomAt(point) === most);
    // Avoid crossings, where it would be unclear which link the handle belongs to.
    const clear = best.find((point) =>
      links.every(
        (other) => other === link || !touches(other.route, { ...point, width: 0, height: 0 }, 10),
      ),
    );
    handles.set(link, clear ?? best[0] ?? pointAlong(link.route, 0.5));
  }
  return links.map((link) => ({ ...link, handle: handles.get(link)! }));
}

/** A straight line if that is clear, or else the gentlest curve through the ring's interior. */
function findRoute(from: Rect, to: Rect, centre: Point, obstacles: readonly Rect[]): Route {
  const isClear = (route: Route): boolean => !obstacles.some((one) => touches(route, one, 4));
  const straight = routeBetween(from, to);
  if (isClear(straight)) return straight;
  const middle = interpolate(centreOf(from), centreOf(to), 0.5);
  const pivots = [centre, { x: middle.x, y: centre.y }, { x: centre.x, y: middle.y }];
  const corners = [from, to].map(centreOf).flatMap(({ x, y }) => [
    { x, y: centre.y },
    { x: centre.x, y },
  ]);
  const controls = [
    ...[0.5, 0.75, 1, 1.4].flatMap((part) =>
      pivots.map((pivot) => interpolate(middle, pivot, part)),
    ),
    ...corners,
  ];
  for (const control of controls) {
    if ([from, to].some((card) => overlaps({ ...control, width: 0, height: 0 }, card, 8))) continue;
    const route = curve(exitPoint(from, control), control, exitPoint(to, control));
    if (isClear(route)) return route;
  }
  return straight;
}
