import type { DiagramTrace } from '../../../diagram/trace.ts';
import { routeOf, WORKSTATION, type Layout } from '../../../diagram/ring/layout.ts';
import { Arrowhead, pointsOf } from '../../../diagram/ring/Link.tsx';
import { hostOf } from '../../../diagram/ring/ring-state.ts';

/** The current hop of a trace: its path, and its number on the host that acts. */
export default function TraceLayer({ trace, layout }: { trace: DiagramTrace; layout: Layout }) {
  const hop = trace.hops[trace.current];
  if (!hop) return null;
  const hosts = hop.path.flatMap((target) => hostOf(target) ?? []);
  const actor = layout.cards.get(hostOf(hop.actor) ?? '');
  // The workstation's long name fills the top corner of its card, so its number goes elsewhere.
  const isClient = hostOf(hop.actor) === WORKSTATION;
  return (
    <g class={hop.isBlocked ? 'q-ring-trace is-blocked' : 'q-ring-trace'}>
      {hosts.slice(1).map((to, at) => {
        const route = routeOf(layout, hosts[at]!, to);
        return (
          route && (
            <g key={at}>
              <polyline points={pointsOf(route)} />
              <Arrowhead route={route} />
            </g>
          )
        );
      })}
      {actor && (
        <g transform={`translate(${actor.x + 8} ${actor.y + (isClient ? actor.height - 4 : 8)})`}>
          <circle r="11" />
          <text y="4.5">{trace.current + 1}</text>
        </g>
      )}
    </g>
  );
}
