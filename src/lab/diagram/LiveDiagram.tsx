import '../../diagram/render/diagram.css';
import type { ComponentChild, VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { coverWorkers } from '../../diagram/cover-workers.ts';
import type { Box, Drawing, Line } from '../../diagram/shapes/shapes.ts';
import { summarize } from '../../diagram/summary.ts';
import type { LabSession } from '../session/lab-session.ts';
import Shapes from '../../diagram/render/Shapes.tsx';
import ApiStagesDock from './ApiStagesDock.tsx';
import BoxControls from './BoxControls.tsx';
import { moveFocus, useDiagramFocus } from './focus.ts';
import ScrollCue from '../../ui/ScrollCue.tsx';
import ShapeButton from './ShapeButton.tsx';
import { shownStages } from './shown-stages.ts';
import { useDrawing } from './use-drawing.ts';
import { DRAWING_MARGIN, rescale, useScaledSize } from '../../ui/use-size.ts';
import TextFormButton from './TextFormButton.tsx';
import type { TextSection } from '../../ui/text-dialog.ts';

/** The selected view of a running Kubernetes cluster. It's one tab stop; arrow keys move inside. */
export default function LiveDiagram({ session }: { session: LabSession }) {
  const frame = useRef<HTMLDivElement>(null);
  const size = useScaledSize(frame);
  const { view, drawing: whole, scale, hasFailed } = useDrawing(session, size);
  const stages = whole && shownStages(session);
  const covered =
    stages && view === 'architecture' ? coverWorkers(whole, session.scene.value!) : undefined;
  const drawing = covered?.drawing ?? whole;
  useDiagramFocus(frame);
  const [focused, setFocused] = useState<string>();
  const { highlight, overlay, pointed, selected, trace } = session.diagram;
  const buttons = drawing ? [...drawing.boxes, ...drawing.lines].filter((one) => one.target) : [];
  const tabStop = buttons.find(({ id }) => id === focused) ?? buttons[0];

  const asButton = (shape: Box | Line, drawn: VNode): ComponentChild =>
    shape.target ? (
      <ShapeButton
        shape={shape}
        node={nodeOf(shape, session)}
        isTabStop={shape === tabStop}
        selected={selected}
        onFocus={() => setFocused(shape.id)}
      >
        {drawn}
      </ShapeButton>
    ) : (
      drawn
    );
  const wrap = (shape: Box | Line, drawn: VNode): ComponentChild => (
    <>
      {asButton(shape, drawn)}
      {'texts' in shape && (shape.power || shape.hidesCause) && (
        <BoxControls
          box={shape}
          session={session}
          isFocused={drawing?.isFocused === true}
          onFocus={() => setFocused(shape.id)}
        />
      )}
    </>
  );
  const width = (drawing?.width ?? 0) + 2 * DRAWING_MARGIN;
  const height = (drawing?.height ?? 0) + 2 * DRAWING_MARGIN;
  return (
    <div class="q-diagram-area">
      {drawing && <TextFormButton outline={() => outline(drawing)} />}
      <div class="q-diagram-frame" ref={frame} onKeyDown={moveFocus}>
        {hasFailed && <p>This view couldn’t be loaded.</p>}
        {drawing && (
          <>
            <p class="q-hidden">{summarize(view, drawing)}</p>
            <svg
              key={view}
              class="q-diagram"
              viewBox={`${-DRAWING_MARGIN} ${-DRAWING_MARGIN} ${width} ${height}`}
              width={width * scale}
              height={height * scale}
              role="toolbar"
              aria-label="Diagram. Arrow keys move, Down goes into a host, and Enter inspects."
              data-view={view}
            >
              <Shapes
                drawing={drawing}
                highlight={highlight.value}
                pointed={pointed.value}
                wrap={wrap}
              />
              {!trace.value && overlay.value?.(drawing.boxes)}
              {trace.value?.draw(drawing)}
            </svg>
          </>
        )}
      </div>
      <ScrollCue frame={frame} content={drawing} />
      {stages && size && (
        <ApiStagesDock {...stages} covered={covered} room={rescale(size, scale)} />
      )}
    </div>
  );
}

async function outline(drawing: Drawing): Promise<TextSection[]> {
  return (await import('../../diagram/text-form.ts')).outlineDrawing(drawing);
}

function nodeOf({ target }: Box | Line, { scene }: LabSession): string | undefined {
  if (target?.type !== 'pod') return undefined;
  const pods = scene
    .peek()
    ?.cluster?.pods.filter(({ namespace }) => namespace === target.namespace);
  const named = pods?.filter(({ name }) => name === target.name) ?? [];
  // A force-deleted pod may still run on one node, and its replacement on another.
  return named.length === 1 ? named[0]!.node : undefined;
}
