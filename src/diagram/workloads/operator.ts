/* The reader's operator, drawn next to the custom resources that it reconciles. */
import type { ProgramState } from '../../../labs/host/protocol/protocol.ts';
import { progressOf } from '../appearance/components.ts';
import { programAppearance } from '../appearance/programs.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { drawBox } from '../shapes/boxes.ts';
import { bottom, centerX, type Rect } from '../shapes/geometry.ts';
import { drawLine, horizontalPath, path } from '../shapes/lines.ts';
import { combineShapes, type Shapes } from '../shapes/shapes.ts';

export const OPERATOR_WIDTH = 104;

/**
 * Finds the reader's operator. A program that binds pods is skipped: it's drawn as the scheduler.
 */
export function findOperator(index: ClusterIndex): ProgramState | undefined {
  return index.programs.findLast(
    ({ bindings, watches }) => bindings === 0 && watches.join() !== 'pods',
  );
}

/**
 * Draws the operator at the start of `row`. It gets an arrow to `resource` only if that box is at
 * the left edge of `objects`.
 */
export function drawOperator(
  index: ClusterIndex,
  program: ProgramState,
  row: Rect,
  resource: Rect | undefined,
  objects: Rect,
): Shapes {
  const appearance = programAppearance(index, program);
  const box = drawBox('component', { ...row, width: OPERATOR_WIDTH }, appearance);
  if (resource?.x !== objects.x) return combineShapes({ boxes: [box] });
  const points =
    resource.y > box.y
      ? path([centerX(box), bottom(box)], { y: resource.y })
      : horizontalPath(box, resource);
  return combineShapes(
    { boxes: [box] },
    drawLine('operate', 'progress', points, progressOf(appearance)),
  );
}
