import type { Box } from '../shapes/shapes.ts';
import TextShape from './TextShape.tsx';
import TileShape from './TileShape.tsx';

const BAR_HEIGHT = 4;

export function cornerRadius({ height, kind }: Box): number {
  if (kind === 'pod') return Math.min(height / 2, 18);
  return kind === 'card' ? 10 : kind === 'object' ? 2 : kind === 'meter' ? 3 : 7;
}

/** A ring around a box, for highlights, focus and traces. */
export function Ring({ box, name }: { box: Box; name: string }) {
  const { height, width, x, y } = box;
  const spread = box.kind === 'card' ? 0 : 1.5;
  return (
    <rect
      class={name}
      x={x - spread}
      y={y - spread}
      width={width + 2 * spread}
      height={height + 2 * spread}
      rx={cornerRadius(box) + spread}
    />
  );
}

export default function BoxShape({ box, isHighlighted }: { box: Box; isHighlighted: boolean }) {
  const { height, kind, level, texts, tone, width, x, y } = box;
  const frame = {
    x: x + 0.5,
    y: y + 0.5,
    width: width - 1,
    height: height - 1,
    rx: cornerRadius(box),
  };
  const bar = { x, y: y + height - BAR_HEIGHT, width, height: BAR_HEIGHT, rx: BAR_HEIGHT / 2 };
  const isBar = level !== undefined && level < 1;
  return (
    <g class={`q-box is-${kind} is-${tone}`} aria-hidden={box.label === '' || undefined}>
      {isHighlighted && <Ring box={box} name="q-highlight" />}
      {kind !== 'note' && <rect class="q-box-frame" {...(isBar ? bar : frame)} />}
      {isBar && <rect class="q-level" {...bar} width={width * level} />}
      {box.tile && <TileShape tile={box.tile} kind={kind} />}
      {texts.map((text, at) => (
        <TextShape key={at} text={text} />
      ))}
    </g>
  );
}
