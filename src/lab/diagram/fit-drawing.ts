import { isNarrow, type Size } from '../../diagram/shapes/geometry.ts';
import type { Drawing } from '../../diagram/shapes/shapes.ts';
import { isPresenting } from '../../ui/presenting.ts';
import { DRAWING_MARGIN, rescale, type ScaledSize } from '../../ui/use-size.ts';

const SCROLLBAR = 12;
const SCALE_STEP = 0.125;

/** A step with a focus has few enough labels to draw them a size larger, except on a phone. */
export function enlargeFocus(size: ScaledSize): ScaledSize {
  const larger = rescale(size, size.scale + SCALE_STEP);
  return isNarrow(larger.width - 2 * DRAWING_MARGIN) ? size : larger;
}

/**
 * Draws at the lab's scale. A cluster that would have to scroll is enlarged less instead, and
 * scrolls only if it doesn't fit at its normal size either. A presentation keeps its scale.
 */
export function fitDrawing(
  size: ScaledSize,
  draw: (room: Size) => Drawing,
  keepsScale = isPresenting,
): { readonly drawing: Drawing; readonly scale: number } {
  for (let { scale } = size; ; scale = Math.max(1, scale - SCALE_STEP)) {
    const frame = rescale(size, scale);
    const width = frame.width - 2 * DRAWING_MARGIN;
    const height = frame.height - 2 * DRAWING_MARGIN;
    const drawing = draw({ width, height });
    if (drawing.height <= height) return { drawing, scale };
    if (scale <= 1 || keepsScale())
      return { drawing: draw({ width: width - SCROLLBAR, height }), scale };
  }
}
