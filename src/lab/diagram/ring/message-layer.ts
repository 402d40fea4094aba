/*
 * Animates messages as dots that move along the links. A real message takes about 0.2 ms, so each
 * is shown for a fixed time instead, and a reply starts once its request's dot has arrived. The
 * dots use the Web Animations API, outside Preact, so no script runs per frame.
 */
import type { Traffic } from '../../../../labs/host/protocol/protocol.ts';
import { animateOnce, framesAlong, placeAt } from '../../../diagram/move-along.ts';
import { offsetRoute, sliceRoute } from '../../../diagram/ring/geometry.ts';
import type { Route } from '../../../diagram/ring/geometry.ts';
import { routeOf, type Layout } from '../../../diagram/ring/layout.ts';
import { kindOf, messageOutlines } from '../../../diagram/ring/message-kinds.ts';

const SHOWN_FOR_MS = 420;
const LIVE_DOTS_MAX = 60;
/** Heartbeats have a lower limit, so that they don't crowd out rarer messages. */
const LIVE_HEARTBEATS_MAX = 30;
/** A message sent this soon after another one arrived is treated as its reply. */
const ANSWERS_WITHIN_US = 12_000;
const REMEMBERED_MAX = 128;
/** In a long chain of replies, a message that would be drawn later than this is skipped. */
const DELAY_MAX_MS = 2_600;
const LANE_PX = 4;

interface Drawn {
  readonly to: string;
  readonly arrivesAtUs: number;
  readonly endsAtMs: number;
}

export class MessageLayer {
  readonly #group: SVGGElement;
  #layout: Layout;
  #drawn: Drawn[] = [];

  constructor(group: SVGGElement, layout: Layout) {
    this.#group = group;
    this.#layout = layout;
  }

  set layout(layout: Layout) {
    this.#layout = layout;
  }

  show(traffic: readonly Traffic[]): void {
    const nowMs = performance.now();
    this.#drawn = this.#drawn.filter((one) => one.endsAtMs > nowMs).slice(-REMEMBERED_MAX);
    for (const message of traffic) this.#showOne(message, nowMs);
  }

  clear(): void {
    this.#group.replaceChildren();
    this.#drawn = [];
  }

  #showOne(message: Traffic, nowMs: number): void {
    const { from, to, arrivesAtUs } = message;
    const route = routeOf(this.#layout, from, to);
    if (route === undefined) return;
    const startsAtMs = this.#startOf(message, nowMs);
    if (startsAtMs - nowMs > DELAY_MAX_MS) return;
    const kind = kindOf(message.kind);
    if (
      this.#group.childElementCount >= (kind === 'heartbeat' ? LIVE_HEARTBEATS_MAX : LIVE_DOTS_MAX)
    )
      return;
    if (arrivesAtUs !== undefined) {
      this.#drawn.push({ to, arrivesAtUs, endsAtMs: startsAtMs + SHOWN_FOR_MS });
    }
    const isLost = arrivesAtUs === undefined;
    const lane = offsetRoute(route, LANE_PX);
    const delay = startsAtMs - nowMs;
    const dot = newPath(messageOutlines[kind], `q-msg q-msg-${kind}`);
    const frames = isLost ? framesOfLost(sliceRoute(lane, 0, 0.5)) : framesAlong(lane);
    animateOnce(this.#group, dot, frames, { delay, duration: SHOWN_FOR_MS, easing: 'ease-in-out' });
  }

  #startOf(message: Traffic, nowMs: number): number {
    const cause = this.#drawn.findLast(
      (one) =>
        one.to === message.from &&
        one.arrivesAtUs <= message.atUs &&
        message.atUs - one.arrivesAtUs <= ANSWERS_WITHIN_US,
    );
    return Math.max(nowMs, cause?.endsAtMs ?? 0);
  }
}

function newPath(outline: string, className: string): SVGPathElement {
  const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
  path.setAttribute('d', outline);
  path.setAttribute('class', className);
  return path;
}

/** A lost message grows and fades out where its route ends. */
function framesOfLost(route: Route): Keyframe[] {
  return [...framesAlong(route, 0.7), { transform: placeAt(route.at(-1)!, 2.2), opacity: 0 }];
}
