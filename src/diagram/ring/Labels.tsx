import type { Rect } from './geometry.ts';
import { LEGEND_ROW_PX, type Layout } from './layout.ts';
import { messageKinds, messageOutlines } from './message-kinds.ts';
import type { QuorumView } from './ring-state.ts';

const DOT_PITCH_PX = 15;

/** A dot for each member, filled if it's up. The bracket spans as many as a quorum needs. */
export function QuorumBadge({ quorum, place }: { quorum: QuorumView; place: Rect }) {
  const { available, detail, members, needed, title, tone } = quorum;
  const [x, y] = [place.x + 9, place.y];
  return (
    <g class={`q-ring-quorum is-${tone}`}>
      {tone === 'fault' && <rect class="is-cause" {...place} rx="10" />}
      <text class="is-status" x={x} y={y + 18}>
        {title}
      </text>
      <path class="q-ring-needed" d={`M${x} ${y + 34}v4h${needed * DOT_PITCH_PX}v-4`} />
      {Array.from({ length: members }, (_, at) => (
        <circle
          key={at}
          class={at < available ? 'is-up' : undefined}
          cx={x + (at + 0.5) * DOT_PITCH_PX}
          cy={y + 30}
          r="4"
        />
      ))}
      <text class="is-detail" x={x} y={y + 53}>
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
