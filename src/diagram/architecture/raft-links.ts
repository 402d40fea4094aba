import type { ClusterIndex } from '../cluster-index.ts';
import { centerY, GUTTER, right, type Cell, type Point, type Rect } from '../shapes/geometry.ts';
import { drawConnection, horizontalPath, path } from '../shapes/lines.ts';
import type { Shapes } from '../shapes/shapes.ts';
import type { EtcdTiers } from './tier.ts';

export interface Member {
  readonly host: string;
  readonly card: Cell;
  /** The rectangle that the member's Raft links attach to. */
  readonly area: Rect;
}

type Pair = readonly [from: Member, to: Member];

/**
 * Links the etcd members of a row in a ring. With three members, that is every link. With more, it
 * adds as few as it takes for members that reach each other to be drawn as one group.
 */
export function drawRaftLinks(index: ClusterIndex, members: readonly Member[]): Partial<Shapes>[] {
  const connectionOf = ([from, to]: Pair) =>
    index.connections({ host: from.host, name: 'etcd' }, { host: to.host, name: 'etcd' })[0];
  const works = (pair: Pair): boolean =>
    ['ok', 'idle', 'slow'].includes(connectionOf(pair)?.status ?? '');
  const link = (pair: Pair, points: Point[]): Partial<Shapes> =>
    drawConnection(connectionOf(pair), points, { kind: 'peer', hasArrow: false });

  const pairs = members.flatMap((from, at) => members.slice(at + 1).map((to): Pair => [from, to]));
  const neighbours = pairs.filter(
    ([from, to]) => from.card.y === to.card.y && from.card.column + 1 === to.card.column,
  );
  const firstRow = members.filter(({ card }) => card.y === members[0]!.card.y);
  const closing: Pair[] = firstRow.length < 3 ? [] : [[firstRow[0]!, firstRow.at(-1)!]];
  const added = joinGroups([...neighbours, ...closing].filter(works), pairs.filter(works));
  // A broken link would hide a working one that runs along the top too.
  const isTopTaken = added.some(([, to]) => firstRow.includes(to));
  const detours = [...closing.filter((pair) => works(pair) || !isTopTaken), ...added];
  return [
    ...neighbours.map((pair) =>
      link(pair, horizontalPath(pair[0].area, pair[1].area, centerY(pair[0].area) + 4)),
    ),
    ...detours.map((pair) => link(pair, routeAround(pair, firstRow.includes(pair[1])))),
  ];
}

export function membersOf({ controlPlane, etcd }: EtcdTiers): Member[] {
  return [
    ...controlPlane.hosts.flatMap(({ card, host, layout }) =>
      layout.etcd ? [{ host: host.name, card, area: layout.etcd }] : [],
    ),
    ...etcd.hosts.map(({ card, host, layout }) => ({ host: host.name, card, area: layout.member })),
  ];
}

/** Picks the shortest of the `candidates` that join members which `drawn` leaves apart. */
function joinGroups(drawn: readonly Pair[], candidates: readonly Pair[]): Pair[] {
  const parents = new Map<Member, Member>();
  const rootOf = (one: Member): Member => (parents.has(one) ? rootOf(parents.get(one)!) : one);
  const join = ([from, to]: Pair): boolean => {
    const isApart = rootOf(from) !== rootOf(to);
    if (isApart) parents.set(rootOf(from), rootOf(to));
    return isApart;
  };
  const lengthOf = ([{ card: a }, { card: b }]: Pair): number => Math.abs(a.x - b.x) + b.y - a.y;
  drawn.forEach(join);
  return candidates.toSorted((a, b) => lengthOf(a) - lengthOf(b)).filter(join);
}

/** Follows the gaps between the cards, and the gap above the second member's row. */
function routeAround([from, to]: Pair, isInFirstRow: boolean): Point[] {
  // Between rows, the middle of a gap is taken by the lines to the load balancer.
  const shift = isInFirstRow ? 0 : 3;
  const sideOf = ({ area, card }: Member, other: Member) =>
    card.column === 0 || card.x < other.card.x
      ? { edge: right(area), gap: right(card) + GUTTER / 2 + shift }
      : { edge: area.x, gap: card.x - GUTTER / 2 + shift };
  const [start, end] = [sideOf(from, to), sideOf(to, from)];
  const across = [{ y: isInFirstRow ? 1 : to.card.y - 3 }, { x: end.gap }];
  return path(
    [start.edge, centerY(from.area) - 5],
    { x: start.gap },
    ...(Math.abs(start.gap - end.gap) < 1 ? [] : across),
    { y: centerY(to.area) - 5 },
    { x: end.edge },
  );
}
