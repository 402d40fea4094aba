/* A request as a moving dot, which ends in a cross if it failed. */
import { animateOnce, framesAlong, placeAt } from '../../diagram/move-along.ts';
import { lengthOf, type Route } from '../../diagram/ring/geometry.ts';
import { FLIGHT_MS, type Launch } from './playback.ts';

export const DOT_RADIUS = 4.5;
export const CROSS = { radius: 8.5, path: 'M-3-3l6 6m0-6-6 6' };
const CROSS_MS = 900;
/** A dot on a short route is no slower than this, so that it doesn't bunch up with the next. */
const PIXELS_PER_MS_MIN = 0.1;
/** The dot, and the fainter ones behind it that show its direction. */
const TRAIL = [
  { behindMs: 70, className: 'is-trail' },
  { behindMs: 35, className: 'is-trail' },
  { behindMs: 0, className: '' },
];

export function launchDot(svg: Element, route: Route, { lateMs, request }: Launch): void {
  const duration = Math.min(FLIGHT_MS, lengthOf(route) / PIXELS_PER_MS_MIN);
  for (const { behindMs, className } of TRAIL) {
    const dot = create('circle', { class: `q-dot ${className}`, r: DOT_RADIUS });
    const timing = { delay: behindMs - lateMs, duration };
    animateOnce(svg.querySelector('.q-dots')!, dot, framesAlong(route), timing);
  }
  if (request.error === undefined) return;

  const cross = create('g', { class: 'q-cross' });
  cross.append(create('circle', { r: CROSS.radius }), create('path', { d: CROSS.path }));
  const end = route.at(-1)!;
  const frames = [
    { transform: placeAt(end, 0.5), opacity: 1 },
    { transform: placeAt(end), opacity: 1, offset: 0.15 },
    { transform: placeAt(end), opacity: 1, offset: 0.8 },
    { transform: placeAt(end), opacity: 0 },
  ];
  const timing = { delay: duration - lateMs, duration: CROSS_MS };
  animateOnce(svg.querySelector('.q-crosses')!, cross, frames, timing);
}

export function clearDots(root: Element): void {
  for (const layer of root.querySelectorAll('.q-dots, .q-crosses')) layer.replaceChildren();
}

function create(tag: string, attributes: Record<string, number | string>): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, `${value}`);
  return element;
}
