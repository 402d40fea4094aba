import type { ComponentChild, VNode } from 'preact';
import { useState } from 'preact/hooks';
import Shapes from '../../diagram/render/Shapes.tsx';
import type { Box, Drawing, Line } from '../../diagram/shapes/shapes.ts';
import type { LabSession } from '../session/lab-session.ts';
import BoxControls from './BoxControls.tsx';
import ShapeButton from './ShapeButton.tsx';

/** A drawing's shapes as controls, of which the last one focused is the tab stop. */
export default function LiveShapes({
  drawing,
  session,
}: {
  drawing: Drawing;
  session: LabSession;
}) {
  const [focused, setFocused] = useState<string>();
  const { highlight, pointed, selected } = session.diagram;
  const buttons = [...drawing.boxes, ...drawing.lines].filter((one) => one.target);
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
          isFocused={drawing.isFocused === true}
          onFocus={() => setFocused(shape.id)}
        />
      )}
    </>
  );
  return (
    <Shapes drawing={drawing} highlight={highlight.value} pointed={pointed.value} wrap={wrap} />
  );
}

function nodeOf({ target }: Box | Line, { history }: LabSession): string | undefined {
  if (target?.type !== 'pod') return undefined;
  const pods = history.shownScene
    .peek()
    ?.cluster?.pods.filter(({ namespace }) => namespace === target.namespace);
  const named = pods?.filter(({ name }) => name === target.name) ?? [];
  // A force-deleted pod may still run on one node, and its replacement on another.
  return named.length === 1 ? named[0]!.node : undefined;
}
