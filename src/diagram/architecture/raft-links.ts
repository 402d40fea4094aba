import type { ClusterIndex } from '../cluster-index.ts';
import { centerY, GUTTER, right, type Point, type Rect } from '../shapes/geometry.ts';
import { drawConnection, horizontalPath, path } from '../shapes/lines.ts';
import type { Shapes } from '../shapes/shapes.ts';
import type { ArchitectureLayout } from './layout.ts';

interface Member {
  readonly host: string;
  readonly card: Rect;
  /** The rectangle that the member's Raft links attach to. */
  readonly area: Rect;
}

/** Links the etcd members of a row in a ring. With three members, that is every link. */
export function drawRaftLinks(
  index: ClusterIndex,
  { controlPlane, etcd }: ArchitectureLayout,
): Partial<Shapes>[] {
  const members: Member[] = [
    ...controlPlane.hosts.flatMap(({ card, host, layout }) =>
      layout.etcd ? [{ host: host.name, card, area: layout.etcd }] : [],
    ),
    // Extend the area to the card's left edge, where an external member's caption may be.
    ...etcd.hosts.map(({ card, host, layout: { member } }) => ({
      host: host.name,
      card,
      area: { ...member, x: card.x, width: right(member) - card.x },
    })),
  ];
  const link = (from: Member, to: Member, points: Point[]): Partial<Shapes> => {
    const [connection] = index.connections(
      { host: from.host, name: 'etcd' },
      { host: to.host, name: 'etcd' },
    );
    return drawConnection(connection, points, { kind: 'peer', hasArrow: false });
  };
  const neighbours = members.slice(1).map((to, at) => {
    const from = members[at]!;
    const y = centerY(from.area) + 4;
    return from.card.y === to.card.y ? link(from, to, horizontalPath(from.area, to.area, y)) : {};
  });
  const firstRow = members.filter(({ card }) => card.y === members[0]!.card.y);
  if (firstRow.length < 3) return neighbours;
  const [first, last] = [firstRow[0]!, firstRow.at(-1)!];
  const y = centerY(first.area) - 5;
  const overTheTop = path(
    [right(first.area), y],
    { x: right(first.card) + GUTTER / 2 },
    { y: 1 },
    { x: last.card.x - GUTTER / 2 },
    { y },
    { x: last.area.x },
  );
  return [...neighbours, link(first, last, overTheTop)];
}
