import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { StepText, ViewName } from '../../../labs/lessons/kit/definition/steps.ts';
import { isDiagramView } from '../../diagram/diagram-state.ts';
import { drawStep } from '../../diagram/index.ts';
import Shapes from '../../diagram/render/Shapes.tsx';
import SwitchShape from '../../diagram/render/SwitchShape.tsx';
import type { Size } from '../../diagram/shapes/geometry.ts';
import type { Drawing } from '../../diagram/shapes/shapes.ts';
import { focusOfStep } from '../../diagram/step-drawing.ts';
import { targetId } from '../../diagram/target.ts';
import { DRAWING_MARGIN, type ScaledSize } from '../../ui/use-size.ts';
import { enlargeFocus, fitDrawing } from '../diagram/fit-drawing.ts';

export interface StartProps {
  scene: Scene;
  steps: readonly StepText[];
  size: ScaledSize;
  /** The kind of window that `size` is for. */
  name: string;
}

/** An Inside view needs a running lab, so Architecture stands in for it. */
export function viewOf(step: StepText | undefined): ViewName {
  return step?.view && isDiagramView(step.view) ? step.view : 'architecture';
}

/** A rem grows with the lab's scale, as the live diagram does. */
function formatRem(px: number): string {
  return `${px / 16}rem`;
}

/** What LiveDiagram will draw in the first step. */
export default function StartDiagram({ scene, steps, size: room, name }: StartProps) {
  const [step] = steps;
  const highlight = step?.tasks?.[0]?.highlight ?? step?.highlight ?? [];
  const size = focusOfStep(step) ? enlargeFocus(room) : room;
  const shown = { ...scene, atUs: Infinity };
  const draw = (area: Size): Drawing => drawStep(viewOf(step), shown, area, { ...step, highlight });
  const fitted = fitDrawing(size, draw, () => false);
  const { drawing } = fitted;
  const zoom = size.scale / room.scale;
  const width = drawing.width + 2 * DRAWING_MARGIN;
  const height = drawing.height + 2 * DRAWING_MARGIN;
  const isTall = height * fitted.scale > size.height * size.scale;
  // Phones differ too much in shape, and a crowded cluster's scale depends on its room.
  const isStretched = name !== 'phone' && !isTall && fitted.scale === size.scale;
  const tallest = draw({ width: drawing.width, height: 2 * size.height }).height;
  const stretch = {
    preserveAspectRatio: 'none',
    style: {
      '--q-aspect': (width / height).toFixed(3),
      '--q-tallest': formatRem((tallest + 2 * DRAWING_MARGIN) * zoom),
      '--q-unused': formatRem(drawing.height < tallest ? (size.height - height) * zoom : 0),
    },
  };
  return (
    <svg
      class={`q-diagram is-${name}${isTall ? ' is-tall' : ''}`}
      {...(isStretched && stretch)}
      viewBox={`${-DRAWING_MARGIN} ${-DRAWING_MARGIN} ${width} ${height}`}
    >
      <Shapes
        drawing={drawing}
        highlight={highlight}
        wrap={({ target }, drawn) => (target ? <g data-pick={targetId(target)}>{drawn}</g> : drawn)}
      />
      {drawing.boxes.map(
        ({ id, power }) =>
          power && (
            <g key={id} data-pick={`power/${power.host}`}>
              <SwitchShape power={power} />
            </g>
          ),
      )}
    </svg>
  );
}
