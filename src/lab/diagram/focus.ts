import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { nextIndex } from '../../ui/roving.ts';

/** Rounding, or a highlight's ring, can put the boxes of one row this far apart. */
const SAME_ROW_PX = 2.5;

/** Left, Right, Home and End go through a diagram's shapes in order. Up and Down go by layout. */
export function moveFocus(event: KeyboardEvent): void {
  const shapes = [
    ...(event.currentTarget as Element).querySelectorAll<SVGElement>('[data-target]'),
  ];
  const current = shapes.indexOf(event.target as SVGElement);
  const direction = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  const next =
    direction === undefined
      ? nextIndex(event.key, current, shapes.length)
      : findInNextRow(shapes, current, direction);
  if (next === undefined) return;
  event.preventDefault();
  shapes[next]?.focus();
}

/** The nearest box above or below. Only Left and Right stop at connections and a box's controls. */
function findInNextRow(shapes: readonly SVGElement[], current: number, direction: number): number {
  const from = shapes[current]?.getBoundingClientRect();
  const distances = shapes.map((shape) => {
    if (!from || /^(?:connection|power|badge)\//.test(shape.dataset['target']!)) return Infinity;
    const { left, right, top } = shape.getBoundingClientRect();
    const rise = (top - from.top) * direction;
    return rise > SAME_ROW_PX ? rise + Math.max(0, left - from.right, from.left - right) : Infinity;
  });
  const nearest = Math.min(...distances);
  return nearest === Infinity ? current : distances.indexOf(nearest);
}

/** Moves the focus to the diagram's tab stop if a redraw removes the focused shape. */
export function useDiagramFocus(frame: RefObject<HTMLElement>): void {
  const hadFocus = frame.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (!hadFocus || document.activeElement !== document.body) return;
    frame.current?.querySelector<SVGElement>('[tabindex="0"]')?.focus({ preventScroll: true });
  });
}
