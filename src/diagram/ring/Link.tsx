import { pointAlong, directionAt, type Route } from './geometry.ts';
import { WORKSTATION, type LinkLayout } from './layout.ts';
import type { LinkView } from './ring-state.ts';

interface Props {
  place: LinkLayout;
  link: LinkView;
}

const FAULT_LABELS: Readonly<Partial<Record<LinkView['state'], string>>> = {
  slow: 'slow',
  lossy: 'loss',
};

export function pointsOf(route: Route): string {
  return route.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ');
}

export default function Link({ place: { a, route }, link: { state, blockedFrom } }: Props) {
  const client = a === WORKSTATION ? ' is-client' : '';
  const blocked = blockedFrom === a ? route : route.toReversed();
  return (
    <g class={`q-ring-link is-${state}${client}`}>
      <polyline points={pointsOf(route)} />
      {blockedFrom !== undefined && <Arrowhead route={blocked} />}
    </g>
  );
}

export function Arrowhead({ route }: { route: Route }) {
  const { x, y } = pointAlong(route, 1);
  return (
    <path d="M0,0l-10,-5v10z" transform={`translate(${x} ${y}) rotate(${directionAt(route, 1)})`} />
  );
}

/** Labels a link with its fault, or else with `count` messages per second if animation is off. */
export function LinkMark({ place, link: { state }, count }: Props & { count: number | undefined }) {
  const isFault = state === 'cut' || state in FAULT_LABELS;
  const text = state === 'cut' ? '✕' : (FAULT_LABELS[state] ?? (count ? `${count}/s` : undefined));
  if (text === undefined) return null;
  const width = state === 'cut' ? 18 : 38;
  return (
    <g
      class={`q-ring-mark is-${isFault ? 'fault' : state}`}
      transform={`translate(${place.handle.x} ${place.handle.y})`}
    >
      <rect x={-width / 2} y="-9" width={width} height="18" rx="9" />
      <text y="4">{text}</text>
    </g>
  );
}
