import type { Drawing } from '../shapes/shapes.ts';
import { BADGE_RADIUS, drawTrace } from '../trace-overlay.ts';
import type { DiagramTrace } from '../trace.ts';
import { Ring } from './BoxShape.tsx';
import { arrowPath, linePath } from './svg-path.ts';

/** The current hop of a traced command, and the numbers of the hops so far. */
export default function TraceShapes({ drawing, trace }: { drawing: Drawing; trace: DiagramTrace }) {
  const { actor, badges, legs } = drawTrace(drawing, trace);
  return (
    <g class="q-hops" aria-hidden="true">
      {actor && <Ring box={actor} name="q-actor" />}
      {legs.map((points, at) => (
        <g key={`${trace.current} ${at}`} class="q-connector is-request is-ok">
          <path class="q-stroke" d={linePath(points, 4)} />
          <path class="q-arrowhead" d={arrowPath(points, 7)} />
          <path class="q-packet" d={linePath(points)} pathLength={1} />
        </g>
      ))}
      {badges.map(({ center, isBlocked, isCurrent, number }) => (
        <g
          key={number}
          class={`q-badge${isCurrent ? ' is-current' : ''}${isBlocked ? ' is-blocked' : ''}`}
          transform={`translate(${center.join(' ')})`}
        >
          <circle r={BADGE_RADIUS} />
          <text y="4.2" text-anchor="middle">
            {number}
          </text>
        </g>
      ))}
    </g>
  );
}
