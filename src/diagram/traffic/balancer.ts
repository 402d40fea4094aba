/* kubectl, a load balancer, three API servers, and the health checks that decide which it uses. */
import type { BackendState, PanelFrame } from '../../../labs/host/protocol/figure.ts';
import {
  bottom,
  centerX,
  centerY,
  isNarrow,
  rect,
  right,
  splitColumns,
} from '../shapes/geometry.ts';
import type { Point, Rect } from '../shapes/geometry.ts';
import { combineShapes, type Box } from '../shapes/shapes.ts';
import { DOT_PITCH, fitText } from '../shapes/text.ts';
import * as parts from './parts.ts';

const CARD_HEIGHT = parts.CAPTION_HEIGHT + parts.COMPONENT_HEIGHT + parts.CARD_PADDING;
const BALANCER = { width: 176, height: 44 };
const CHECKS = { width: 140, height: 34 };

export function drawBalancing(frame: PanelFrame, width: number): parts.TrafficDrawing {
  const isTall = isNarrow(width);
  const margin = isTall ? 1 : 84;
  const row = rect(margin, 1, width - 2 * margin, CARD_HEIGHT);
  const servers = parts.listComponents(frame, 'kube-apiserver');
  const cards = splitColumns(row, [1, 1, 1], isTall ? 6 : 14);
  const middle = centerX(cards[1]!);
  const area = { ...BALANCER, x: middle - BALANCER.width / 2, y: bottom(row) + 64 };
  const balancer = parts.drawBalancer(frame, area);
  const { checks, client, wire } = isTall ? placeBelow(area) : placeBeside(area);
  const clientBox = parts.drawClient(frame, client, isTall ? 'left' : 'below');

  const shapes = combineShapes(
    { boxes: servers.map((server, at) => parts.drawHost(server, cards[at]!, at === 0)) },
    {
      boxes: servers.map((server, at) =>
        parts.drawComponent(frame, server, parts.slotIn(cards[at]!), at === 0),
      ),
    },
    { boxes: [balancer, clientBox, drawChecks(frame.backends[0]!, checks)] },
    parts.connect(parts.CLIENT, balancer.id, wire),
    ...parts.connectServers(frame, balancer, cards),
  );
  const place: Point = [right(cards[0]!) - 6, row.y + parts.CAPTION_HEIGHT / 2 + 0.5];
  return {
    ...shapes,
    width,
    height: bottom(clientBox) + 1,
    switches: { [servers[0]!.host]: place },
  };
}

interface Places {
  readonly client: Rect;
  readonly checks: Rect;
  readonly wire: readonly Point[];
}

function placeBeside(balancer: Rect): Places {
  const y = centerY(balancer);
  const client = rect(24, y - parts.CLIENT_SIZE / 2, parts.CLIENT_SIZE, parts.CLIENT_SIZE);
  const checks = { ...CHECKS, x: right(balancer) + 14, y: y - CHECKS.height / 2 };
  return {
    client,
    checks,
    wire: [
      [right(client), y],
      [balancer.x, y],
    ],
  };
}

function placeBelow(balancer: Rect): Places {
  const x = centerX(balancer);
  const top = bottom(balancer) + 64;
  const client = rect(x - parts.CLIENT_SIZE / 2, top, parts.CLIENT_SIZE, parts.CLIENT_SIZE);
  const checks = { ...CHECKS, x: x + 20, y: bottom(balancer) + 6 };
  return {
    client,
    checks,
    wire: [
      [x, top],
      [x, bottom(balancer)],
    ],
  };
}

function drawChecks(backend: BackendState, area: Rect): Box {
  const { count, needed, status, tone } = describeChecks(backend);
  const title = `Health checks of ${backend.host}`;
  const half = area.height / 2;
  const dotsWidth = needed * DOT_PITCH + 2;
  const words = fitText(rect(area.x + dotsWidth, area.y + half, area.width - dotsWidth, half), {
    wording: [status],
    style: 'name',
    tone,
  });
  const quorum = { members: needed, available: count, needed };
  const texts = [
    fitText({ ...area, height: half }, { wording: [title], tone: 'inactive' }),
    { ...words, x: area.x, width: words.width + dotsWidth, quorum },
  ];
  return { ...area, id: 'checks', kind: 'note', tone, texts, label: `${title}: ${status}` };
}

function describeChecks({ checks, fall, isUp, rise }: BackendState) {
  if (isUp && checks === 0)
    return { count: 0, needed: 0, status: 'passing', tone: 'good' } as const;
  if (!isUp && checks > 0)
    return {
      count: checks,
      needed: rise,
      status: `${checks} of ${rise} passed`,
      tone: 'good',
    } as const;
  const count = isUp ? checks : fall;
  return { count, needed: fall, status: `${count} of ${fall} failed`, tone: 'degraded' } as const;
}
