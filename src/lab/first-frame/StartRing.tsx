import { placeSwitch } from '../../diagram/ring/card-layout.ts';
import Card from '../../diagram/ring/Card.tsx';
import { Legend, QuorumBadge } from '../../diagram/ring/Labels.tsx';
import { layOutRing } from '../../diagram/ring/layout.ts';
import Link from '../../diagram/ring/Link.tsx';
import { isHighlighted, viewHost, viewLink, viewQuorum } from '../../diagram/ring/ring-state.ts';
import { targetId } from '../../diagram/target.ts';
import type { StartProps } from './StartDiagram.tsx';

interface Props extends StartProps {
  pointed?: readonly string[];
  isReadOnly?: boolean;
}

/** What the Raft ring will draw in the first step, without its messages. */
export default function StartRing({ scene, steps, size, name, pointed = [], isReadOnly }: Props) {
  const members = scene.machines.flatMap((one) => (one.role === 'etcd' ? one.name : []));
  const { cards, height, legend, links, quorum, width } = layOutRing(members, size);
  const hosts = scene.machines.map((machine) => viewHost(scene, machine));
  const named = (wanted: string) => hosts.find((host) => host.name === wanted)!;
  return (
    <svg class={`is-${name}`} viewBox={`0 0 ${width} ${height}`}>
      <QuorumBadge quorum={viewQuorum(scene, hosts)} place={quorum} />
      <Legend place={legend} />
      {links.map((place) => (
        <Link
          key={`${place.a}~${place.b}`}
          place={place}
          link={viewLink(scene, named(place.a), named(place.b))}
        />
      ))}
      {hosts.map((host) => (
        <g key={host.name} data-pick={targetId({ type: 'host', host: host.name })}>
          <Card
            host={host}
            place={cards.get(host.name)!}
            isHighlighted={isHighlighted(steps[0]?.highlight ?? [], host.name)}
            isPointed={isHighlighted(pointed, host.name)}
            hasSwitch={!isReadOnly}
          />
          <rect
            class="q-ring-shape"
            {...placeSwitch(cards.get(host.name)!)}
            rx="12"
            data-pick={`power/${host.name}`}
          />
        </g>
      ))}
    </svg>
  );
}
