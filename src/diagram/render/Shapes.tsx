import { Fragment, type ComponentChild, type VNode } from 'preact';
import type { Box, Drawing, Line } from '../shapes/shapes.ts';
import { isHighlighted, findPointed } from '../subjects.ts';
import BoxShape, { Ring } from './BoxShape.tsx';
import LineShape from './LineShape.tsx';

interface Props {
  drawing: Drawing;
  highlight: readonly string[];
  /** What a name in the text is pointing at. */
  pointed?: readonly string[] | undefined;
  /** Makes a shape a link or a button. */
  wrap: (shape: Box | Line, drawn: VNode) => ComponentChild;
}

/** Cards at the back, then lines, then the boxes that the lines connect. */
export default function Shapes({ drawing, highlight, pointed = [], wrap }: Props) {
  const box = (shape: Box): VNode => (
    <Fragment key={shape.id}>
      {wrap(shape, <BoxShape box={shape} isHighlighted={isHighlighted(shape, highlight)} />)}
    </Fragment>
  );
  const line = (shape: Line): VNode => (
    <Fragment key={shape.id}>{wrap(shape, <LineShape line={shape} />)}</Fragment>
  );
  const { boxes, lines } = drawing;
  return (
    <>
      {boxes.filter(({ kind }) => kind === 'card').map(box)}
      {lines.map(line)}
      {boxes.filter(({ kind }) => kind !== 'card').map(box)}
      {findPointed(boxes, pointed).map((one) => (
        <Ring key={one.id} box={one} name="q-pointed" />
      ))}
    </>
  );
}
