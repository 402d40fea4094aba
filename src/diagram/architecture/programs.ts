/* The reader's own programs, drawn next to kubectl because they also run on the workstation. */
import { programAppearance } from '../appearance/programs.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { drawBox } from '../shapes/boxes.ts';
import { bottom, centerX, centerY, GUTTER, rect, right } from '../shapes/geometry.ts';
import type { Point, Rect } from '../shapes/geometry.ts';
import { drawLine, path } from '../shapes/lines.ts';
import { combineShapes, type Shapes } from '../shapes/shapes.ts';
import { targetId } from '../target.ts';

export const PROGRAM_WIDTH = 96;
/** The width left free beside kubectl, so that the programs' lines can run past it. */
export const PROGRAM_LANE = 12;

export interface PlacedProgram {
  readonly area: Rect;
  /** The line from the program to the load balancer. */
  readonly points: readonly Point[];
}

export function programsUnder(kubectl: Rect, balancer: Rect, count: number): PlacedProgram[] {
  return Array.from({ length: count }, (_, at) => {
    const area = { ...kubectl, y: kubectl.y + (at + 1) * (kubectl.height + 6) };
    return { area, points: path([area.x, centerY(area)], { x: 5 }, { y: bottom(balancer) }) };
  });
}

/** The phone layout: programs sit in kubectl's row and share its line to the load balancer. */
export function programsBeside(kubectl: Rect, balancer: Rect, count: number): PlacedProgram[] {
  const after = right(kubectl) + GUTTER;
  const spans = [
    [after, right(balancer) - after],
    [0, kubectl.x - GUTTER],
  ] as const;
  return spans.slice(0, count).map(([x, room]) => {
    const area = rect(x, kubectl.y, Math.min(PROGRAM_WIDTH, room), kubectl.height);
    const points = path(
      [centerX(area), area.y],
      { y: area.y - 5 },
      { x: centerX(kubectl) },
      { y: bottom(balancer) },
    );
    return { area, points };
  });
}

export function drawPrograms(index: ClusterIndex, placed: readonly PlacedProgram[]): Shapes {
  const [call] = index.connections({ name: 'kubectl' });
  return combineShapes(
    ...index.programs.flatMap((program, at) => {
      const { area, points } = placed[at]!;
      const box = drawBox('component', area, programAppearance(index, program));
      if (!call) return [{ boxes: [box] }];
      const status = program.status === 'running' ? call.status : 'idle';
      const route = { from: box.id, to: targetId({ type: 'component', ...call.to }), points };
      return [{ boxes: [box], routes: [route] }, drawLine(`${box.id}/api`, 'call', points, status)];
    }),
  );
}
