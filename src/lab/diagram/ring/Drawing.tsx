import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import type { LabSession } from '../../session/lab-session.ts';
import Card from '../../../diagram/ring/Card.tsx';
import { rectAround } from '../../../diagram/ring/geometry.ts';
import { Legend, QuorumBadge } from '../../../diagram/ring/Labels.tsx';
import type { Layout } from '../../../diagram/ring/layout.ts';
import Link, { LinkMark } from '../../../diagram/ring/Link.tsx';
import HostControls from './HostControls.tsx';
import LinkHitAreas from './LinkHitAreas.tsx';
import { useCounts } from './message-counts.ts';
import Messages from './Messages.tsx';
import {
  isHighlighted,
  linkTarget,
  viewHost,
  viewLink,
  viewQuorum,
} from '../../../diagram/ring/ring-state.ts';
import Shape, { Toolbar } from './Shape.tsx';
import TraceLayer from './TraceLayer.tsx';

interface Props {
  session: LabSession;
  scene: Scene;
  layout: Layout;
  scale: number;
}

const HANDLE = { width: 26, height: 26 };

export default function Drawing({ session, scene, layout, scale }: Props) {
  const { diagram } = session;
  const { width, height, cards } = layout;
  const isPast = session.history.isLookingBack.value;
  const liveCounts = useCounts(session);
  const counts = isPast ? undefined : liveCounts;
  const trace = diagram.trace.value;
  const hosts = scene.machines.map((machine) => viewHost(scene, machine));
  const hostNamed = (wanted: string) => hosts.find(({ name }) => name === wanted)!;
  const links = layout.links.map((place) => ({
    key: `${place.a}~${place.b}`,
    place,
    link: viewLink(scene, hostNamed(place.a), hostNamed(place.b)),
  }));
  return (
    <svg
      class={hosts.length > 6 ? 'is-dense' : undefined}
      viewBox={`0 0 ${width} ${height}`}
      width={width * scale}
      height={height * scale}
      // By default it's a nested document, and Orca loses the focus at its edge.
      role="group"
      aria-label="Diagram"
    >
      <g aria-hidden="true">
        <QuorumBadge quorum={viewQuorum(scene, hosts)} place={layout.quorum} />
        {!liveCounts && <Legend place={layout.legend} />}
        {links.map(({ key, ...props }) => (
          <Link key={key} {...props} />
        ))}
        {!isPast && <Messages session={session} layout={layout} />}
        {hosts.map((host) => (
          <Card
            key={host.name}
            host={host}
            place={cards.get(host.name)!}
            isHighlighted={isHighlighted(diagram.highlight.value, host.name)}
            isPointed={isHighlighted(diagram.pointed.value, host.name)}
            hasSwitch
          />
        ))}
        {links.map(({ key, ...props }) => (
          <LinkMark key={key} {...props} count={counts?.get(key)} />
        ))}
        {!trace && diagram.overlay.value?.([...cards].map(([host, card]) => ({ ...card, host })))}
        {trace && <TraceLayer trace={trace} layout={layout} />}
      </g>
      <LinkHitAreas diagram={diagram} layout={layout} />
      <HostControls session={session} scene={scene} cards={cards} />
      <Toolbar label="Links">
        {links.map(({ key, place: { a, b, handle }, link }, at) => (
          <Shape
            key={key}
            diagram={diagram}
            target={linkTarget(a, b)}
            label={`Link ${a} to ${b}: ${link.status}`}
            place={rectAround(handle, HANDLE)}
            isFirst={at === 0}
          />
        ))}
      </Toolbar>
    </svg>
  );
}
