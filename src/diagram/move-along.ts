/* Moves a dot with the Web Animations API, so that no script runs on each frame. */
import { lengthOf, type Point, type Route } from './ring/geometry.ts';

export function placeAt({ x, y }: Point, scale = 1): string {
  return `translate(${x}px, ${y}px) scale(${scale})`;
}

/** Keyframes that follow a route at a steady speed, during the first `share` of an animation. */
export function framesAlong(route: Route, share = 1): Keyframe[] {
  const total = lengthOf(route) || 1;
  return route.map((point, index) => {
    const done = index === 0 ? 0 : lengthOf(route.slice(0, index + 1)) / total;
    return { transform: placeAt(point), opacity: 1, offset: Math.min(1, done * share) };
  });
}

/** Adds a shape that's visible only during its animation, and removes it afterwards. */
export function animateOnce(
  parent: Element,
  shape: SVGElement,
  frames: Keyframe[],
  timing: KeyframeAnimationOptions,
): void {
  shape.style.opacity = '0';
  parent.append(shape);
  shape.animate(frames, timing).onfinish = () => shape.remove();
}
