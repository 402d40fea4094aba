import { centerX, centerY, right, type Point } from './shapes/geometry.ts';
import { path } from './shapes/lines.ts';
import type { Box, Drawing } from './shapes/shapes.ts';
import { targetId, type Target } from './target.ts';
import type { DiagramTrace } from './trace.ts';

export const BADGE_RADIUS = 9;

export interface Badge {
  readonly number: number;
  readonly center: Point;
  readonly isCurrent: boolean;
  readonly isBlocked: boolean;
}

export interface TraceOverlay {
  /** The segments of the current hop's path, in order. */
  readonly legs: readonly (readonly Point[])[];
  readonly actor: Box | undefined;
  /** A numbered badge for each hop so far. */
  readonly badges: readonly Badge[];
}

export function drawTrace(drawing: Drawing, { current, hops }: DiagramTrace): TraceOverlay {
  const actors = hops.slice(0, current + 1).map(({ actor }) => findBox(drawing, actor));
  const badges = actors.flatMap((box, at): Badge[] => {
    if (!box) return [];
    const place = actors.slice(0, at).filter((one) => one === box).length;
    const center = badgeCenter(box, place, actors.filter((one) => one === box).length);
    return [
      {
        number: at + 1,
        center,
        isCurrent: at === current,
        isBlocked: hops[at]!.isBlocked === true,
      },
    ];
  });
  const hop = hops[current];
  const stops = (hop?.path ?? []).flatMap((target) => findBox(drawing, target) ?? []);
  const node = hop?.path.map((one) => (one.type === 'pod' ? one.node : undefined)).find(Boolean);
  const legOf = (from: Box, to: Box): readonly Point[] =>
    legToPod(drawing, from, to, node) ??
    legToPod(drawing, to, from, node)?.toReversed() ??
    legBetween(drawing, from, to);
  const legs = stops
    .slice(1)
    .flatMap((to, at) => (to === stops[at] ? [] : [legOf(stops[at]!, to)]));
  return { legs, actor: hop && findBox(drawing, hop.actor), badges };
}

/** After the box's text if there is room, and otherwise on its top edge. */
function badgeCenter(box: Box, place: number, count: number): Point {
  const pitch = 2 * BADGE_RADIUS + 2;
  const start = (box.power?.x ?? right(box)) - count * pitch - 3;
  const offset = BADGE_RADIUS + place * pitch;
  return box.kind !== 'card' && box.texts.every((text) => right(text) + 2 <= start)
    ? [start + offset, centerY(box)]
    : [box.x + offset - 2, Math.max(BADGE_RADIUS, box.y - 4)];
}

/** Falls back to the target's host, since no view draws everything. */
function findBox({ boxes }: Drawing, target: Target): Box | undefined {
  const id = targetId(target);
  const host = 'host' in target ? target.host : 'node' in target ? target.node : undefined;
  return (
    boxes.find((box) => box.id === id) ??
    boxes.find((box) => host !== undefined && (box.host === host || box.id === `host/${host}`))
  );
}

/**
 * An API server calls a pod directly, so the leg mustn't seem to pass through the load balancer or
 * a node's components. It takes the kubelet's route as far as the node, then the edge of the card.
 */
function legToPod(
  { boxes, routes }: Drawing,
  from: Box,
  pod: Box,
  node?: string,
): Point[] | undefined {
  const card = boxes.find(({ id }) => id === `host/${node}`);
  const kubelet = `component/${node}/kubelet`;
  const route = routes.find((one) => one.from === from.id && one.to === kubelet)?.points;
  if (!card || !route || route.length < 3 || (pod !== card && pod.kind !== 'pod')) return undefined;
  const [before, above] = route.slice(-3) as [Point, Point, Point];
  const x = right(card) - 3;
  const lead = route.slice(0, before[1] === above[1] ? -2 : -1);
  const turns =
    pod === card
      ? [{ x: x - 12 }, { y: card.y }]
      : [{ x }, { y: pod.y - 2 }, { x: centerX(pod) }, { y: pod.y }];
  return [...lead.slice(0, -1), ...path(lead.at(-1)!, ...turns)];
}

function legBetween({ routes }: Drawing, from: Box, to: Box): readonly Point[] {
  const forward = routes.find((route) => route.from === from.id && route.to === to.id);
  const backward = routes.find((route) => route.from === to.id && route.to === from.id);
  const known = forward?.points ?? backward?.points.toReversed();
  if (known) return known;
  const [fromX, toX] = [centerX(from), centerX(to)];
  if (from.y === to.y) return path([fromX, from.y], { y: from.y - 5 }, { x: toX }, { y: to.y });
  const isDown = centerY(from) < centerY(to);
  const [fromY, toY] = isDown ? [from.y + from.height, to.y] : [from.y, to.y + to.height];
  return path([fromX, fromY], { y: toY + (isDown ? -6 : 6) }, { x: toX }, { y: toY });
}
