import type { DiagramState } from '../../../diagram/diagram-state.ts';
import type { Layout } from '../../../diagram/ring/layout.ts';
import { pointsOf } from '../../../diagram/ring/Link.tsx';
import { linkTarget } from '../../../diagram/ring/ring-state.ts';

/** Lets a pointer select a link anywhere along it. The keyboard uses the links' buttons. */
export default function LinkHitAreas({
  diagram,
  layout,
}: {
  diagram: DiagramState;
  layout: Layout;
}) {
  return (
    <g aria-hidden="true">
      {layout.links.map(({ a, b, route }) => (
        <polyline
          key={`${a}~${b}`}
          class="q-ring-hit"
          points={pointsOf(route)}
          onClick={() => (diagram.selected.value = linkTarget(a, b))}
        />
      ))}
    </g>
  );
}
