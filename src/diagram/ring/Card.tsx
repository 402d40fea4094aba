import { cardLines, LINE_PX } from './card-lines.ts';
import { centreOf, type Rect } from './geometry.ts';
import type { HostView } from './ring-state.ts';

interface Props {
  host: HostView;
  place: Rect;
  isHighlighted: boolean;
}

export default function Card({ host, place, isHighlighted }: Props) {
  const lines = cardLines(host, place);
  const { x, y } = centreOf(place);
  return (
    <g class={`q-ring-card is-${host.tone}${isHighlighted ? ' is-highlighted' : ''}`}>
      <rect class="q-ring-halo" {...place} rx="10" />
      <rect {...place} rx="10" />
      {lines.map(({ kind, text }, at) => (
        <text
          key={kind}
          class={`is-${kind}`}
          x={x}
          y={y + 4.5 + (at - (lines.length - 1) / 2) * LINE_PX}
        >
          {text}
        </text>
      ))}
    </g>
  );
}
