import type { Point } from '../shapes/geometry.ts';
import type { Line } from '../shapes/shapes.ts';
import { arrowPath, linePath, midpoint, shortenLine } from './svg-path.ts';

const BREAK_RADIUS = 6.5;

/** Where to draw the cross on a failing or blocked line. Undefined if the line has no cross. */
function breakPoint({ hasArrow, kind, points, status }: Line): Point | undefined {
  const beforeEnd = (by: number): Point => shortenLine(points, by).at(-1)!;
  // Put a failed request's cross at its destination. Halfway along, it would look like a cut link.
  if (kind === 'request' && status === 'failing') return beforeEnd(BREAK_RADIUS);
  if (kind === 'progress' && status === 'failing') return midpoint(points);
  if (status !== 'blocked') return undefined;
  return kind === 'tunnel' && hasArrow ? beforeEnd(BREAK_RADIUS + 9) : midpoint(points);
}

export default function LineShape({ line }: { line: Line }) {
  const { kind, points, status } = line;
  const isProgress = kind === 'progress';
  const cross = breakPoint(line);
  const hasArrow = line.hasArrow && !(cross && status === 'failing');
  const outline = linePath(points, hasArrow ? 4 : 0);
  const head = isProgress
    ? [1, 6].map((by) => arrowPath(shortenLine(points, by), 6)).join('')
    : arrowPath(points, kind === 'request' ? 6.5 : 5.5);
  return (
    <g class={`q-connector is-${kind} is-${status}${line.isMuted ? ' is-muted' : ''}`}>
      <path class="q-stroke" d={outline} />
      {hasArrow && <path class="q-arrowhead" d={head} />}
      {kind === 'request' && <path class="q-packet" d={outline} pathLength={1} />}
      {cross && (
        <g class="q-break" transform={`translate(${cross.join(' ')})`}>
          <circle r={BREAK_RADIUS} />
          <path d="M-2.5-2.5l5 5m0-5-5 5" />
        </g>
      )}
    </g>
  );
}
