import { centreOf, type Rect } from './geometry.ts';
import { LEGEND_ROW_PX, type Layout } from './layout.ts';
import { messageKinds, messageOutlines } from './message-kinds.ts';
import { TONE_MARKS, type QuorumView } from './ring-state.ts';

export function QuorumBadge({
  quorum: { tone, title, detail },
  place,
}: {
  quorum: QuorumView;
  place: Rect;
}) {
  const { x, y } = centreOf(place);
  return (
    <g class={`q-ring-quorum is-${tone}`}>
      <text class="is-status" x={x} y={y - 4}>
        {tone === 'healthy' ? '✓ ' : TONE_MARKS[tone]}
        {title}
      </text>
      <text class="is-detail" x={x} y={y + 13}>
        {detail}
      </text>
    </g>
  );
}

export function Legend({ place: { x, y, width, columns } }: { place: Layout['legend'] }) {
  return (
    <g class="q-ring-legend">
      {messageKinds.map(([kind, name], at) => {
        const left = x + 8 + ((at % columns) * width) / columns;
        const middle = y + (Math.floor(at / columns) + 0.5) * LEGEND_ROW_PX;
        return (
          <g key={kind} transform={`translate(${left} ${middle})`}>
            <path class={`q-msg q-msg-${kind}`} d={messageOutlines[kind]} />
            <text x="10" y="4">
              {name}
            </text>
          </g>
        );
      })}
    </g>
  );
}
