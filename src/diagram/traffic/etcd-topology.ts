/* Where etcd's members run: beside each API server, or on hosts of their own. */
import type { PanelFrame } from '../../../labs/host/protocol/figure.ts';
import { bottom, centerX, centerY, rect, right, splitColumns } from '../shapes/geometry.ts';
import type { Point, Rect } from '../shapes/geometry.ts';
import { combineShapes, type Box, type Shapes } from '../shapes/shapes.ts';
import { DOT_PITCH, fitText } from '../shapes/text.ts';
import * as parts from './parts.ts';

const TITLE_HEIGHT = 22;
const CARD_HEIGHT = parts.CAPTION_HEIGHT + parts.COMPONENT_HEIGHT + parts.CARD_PADDING;
/** Between a stacked node's API server and its etcd member. */
const LOCAL_WIRE = 10;
const ROW_GAP = 26;
const BALANCER_WIDTH = 164;

interface Hosts extends Partial<Shapes> {
  /** Those of the control-plane nodes. */
  readonly cards: readonly Rect[];
}

export function drawEtcdTopology(
  frame: PanelFrame,
  title: string,
  width: number,
): parts.TrafficDrawing {
  const [server] = parts.listComponents(frame, 'kube-apiserver');
  const isStacked = parts.listComponents(frame, 'etcd').some(({ host }) => host === server!.host);
  const hosts = isStacked ? drawStacked(frame, width) : drawExternal(frame, width);

  const y = bottom(hosts.cards[0]!) + ROW_GAP;
  const area = rect(width - 1 - BALANCER_WIDTH, y, BALANCER_WIDTH, parts.CLIENT_SIZE);
  const balancer = parts.drawBalancer(frame, area);
  const client = rect(72, y, parts.CLIENT_SIZE, parts.CLIENT_SIZE);
  const wire: Point[] = [
    [right(client), centerY(area)],
    [area.x, centerY(area)],
  ];

  const shapes = combineShapes(
    { boxes: [drawTitle(frame, title, width)] },
    hosts,
    { boxes: [balancer, parts.drawClient(frame, client, 'left')] },
    parts.connect(parts.CLIENT, balancer.id, wire),
    ...parts.connectServers(frame, balancer, hosts.cards),
  );
  return { ...shapes, width, height: bottom(area) + 1, switches: {} };
}

function layOutRow(width: number, y: number, height: number): Rect[] {
  return splitColumns(rect(1, y, width - 2, height), [1, 1, 1], 6);
}

function drawStacked(frame: PanelFrame, width: number): Hosts {
  const height = CARD_HEIGHT + LOCAL_WIRE + parts.COMPONENT_HEIGHT;
  const cards = layOutRow(width, TITLE_HEIGHT, height);
  const members = parts.listComponents(frame, 'etcd');
  const nodes = parts.listComponents(frame, 'kube-apiserver').map((server, at) => {
    const card = cards[at]!;
    const etcd = parts.drawComponent(frame, members[at]!, parts.slotIn(card));
    const api = parts.drawComponent(frame, server, parts.slotIn(card, 1, LOCAL_WIRE));
    // Beside the text, which a failed request's cross would cover.
    const wire: Point[] = [
      [centerX(api.tile!), api.y],
      [centerX(api.tile!), bottom(etcd)],
    ];
    return {
      boxes: [parts.drawHost(server, card), etcd, api],
      ...parts.connect(api.id, etcd.id, wire, server.status !== 'off'),
    };
  });
  return { ...combineShapes(...nodes), cards };
}

function drawExternal(frame: PanelFrame, width: number): Hosts {
  const memberCards = layOutRow(width, TITLE_HEIGHT, CARD_HEIGHT);
  const cards = layOutRow(width, TITLE_HEIGHT + CARD_HEIGHT + ROW_GAP, CARD_HEIGHT);
  const members = parts.listComponents(frame, 'etcd');
  const servers = parts.listComponents(frame, 'kube-apiserver');
  const areas = [...memberCards, ...cards];
  const boxes = [...members, ...servers].flatMap((component, at) => [
    parts.drawHost(component, areas[at]!),
    parts.drawComponent(frame, component, parts.slotIn(areas[at]!)),
  ]);
  // Every API server is connected to every member.
  const wires = servers.flatMap((server, from) =>
    members.map((member, to) => {
      const start: Point = [centerX(cards[from]!), cards[from]!.y];
      const end: Point = [centerX(memberCards[to]!), bottom(memberCards[to]!)];
      const points = parts.turnBetween(start, end);
      const { lines, routes } = parts.connect(parts.idOf(server), parts.idOf(member), points);
      // The wires overlap, so a dead server's dashed ones would hide the live ones.
      return { routes, lines: server.status === 'off' ? [] : lines };
    }),
  );
  return { ...combineShapes({ boxes }, ...wires), cards };
}

function drawTitle({ etcd }: PanelFrame, title: string, width: number): Box {
  const { available, hasQuorum, members } = etcd;
  const area = rect(1, 0, width - 2, TITLE_HEIGHT - 3);
  const status = hasQuorum ? 'etcd has a quorum' : 'etcd has no quorum';
  const words = fitText(area, {
    wording: [status],
    style: 'name',
    anchor: 'end',
    tone: hasQuorum ? 'good' : 'degraded',
  });
  const dotsWidth = members * DOT_PITCH + 2;
  const quorum = { members, available, needed: Math.floor(members / 2) + 1 };
  const texts = [
    fitText(area, { wording: [title], style: 'title' }),
    { ...words, x: words.x - dotsWidth, width: words.width + dotsWidth, quorum },
  ];
  const label = `${title}: ${status}, with ${available} of ${members} members up`;
  return {
    ...area,
    id: 'title',
    kind: 'note',
    tone: hasQuorum ? 'good' : 'degraded',
    texts,
    label,
  };
}
