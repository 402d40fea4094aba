/* The people who send requests, and the load balancer that yours go through. */
import { bottom, centerX, centerY, rect, right } from '../../shapes/geometry.ts';
import type { Point, Rect } from '../../shapes/geometry.ts';
import type { Box } from '../../shapes/shapes.ts';
import { combine, idOf, listComponents, type Panel, type Part } from './panel.ts';
import { drawTiled, stackLines } from './tiled.ts';
import { connect, turnBetween, usedIf } from './wires.ts';

export const CLIENT_SIZE = 34;
export const LABEL_WIDTH = 90;
/** In a wide layout, the clients stand to the left of this. */
export const CLIENT_COLUMN = 128;
const BALANCER_WIDTH = 148;

const CLIENTS = {
  you: {
    name: 'You',
    monitor: 'api',
    icon: 'kubectl',
    says: { works: 'kubectl works', unsettled: 'some errors', fails: 'kubectl fails' },
  },
  users: {
    name: 'Your users',
    monitor: 'app',
    icon: 'users',
    says: { works: 'all served', unsettled: 'some errors', fails: 'all fail' },
  },
} as const;

export function iconAt(x: number, y: number): Rect {
  return rect(x, y, CLIENT_SIZE, CLIENT_SIZE);
}

/** The icon of a client in a wide layout's column, level with `y`. */
export function iconInColumn(y: number): Rect {
  return iconAt(1 + (LABEL_WIDTH - CLIENT_SIZE) / 2, y - CLIENT_SIZE / 2);
}

/** @param icon the icon's place, which the wire starts from */
export function drawClient(
  { frame }: Panel,
  id: keyof typeof CLIENTS,
  icon: Rect,
  side: 'below' | 'left' | 'right',
): Part {
  const { monitor, name, says } = CLIENTS[id];
  const verdict = frame.verdicts[monitor];
  const { anchor, x, y } = (
    {
      below: { anchor: 'middle', x: centerX(icon) - LABEL_WIDTH / 2, y: bottom(icon) },
      left: { anchor: 'end', x: icon.x - 6 - LABEL_WIDTH, y: icon.y },
      right: { anchor: 'start', x: right(icon) + 6, y: icon.y },
    } as const
  )[side];
  const words = rect(x, y, LABEL_WIDTH, CLIENT_SIZE);
  const status = verdict ? says[verdict] : (frame.deed ?? 'with kubectl');
  const tone = verdict && (verdict === 'works' ? 'good' : 'degraded');
  const texts = stackLines(words, [
    { wording: [name], style: 'title', anchor },
    { wording: [status], style: verdict ? 'name' : 'detail', tone, anchor },
  ]);

  const left = Math.min(icon.x, x);
  const area = rect(
    left,
    icon.y,
    Math.max(right(icon), right(words)) - left,
    bottom(words) - icon.y,
  );
  const tile = { ...icon, icon: CLIENTS[id].icon };
  const label = `${name}: ${status}`;
  const look = id === 'users' ? 'traffic' : 'normal';
  return { boxes: [{ ...area, id, kind: 'note', tone: look, tile, texts, label }] };
}

function listUsedHosts({ frame }: Panel): string[] {
  return frame.backends.filter(({ isUp, isUsable }) => isUsable ?? isUp).map(({ host }) => host);
}

/** It says what HAProxy does, which may not match the hosts yet. */
export function drawBalancer(panel: Panel, area: Rect): Box {
  const { backends } = panel.frame;
  const haproxy = listComponents(panel, 'haproxy')[0]!;
  const box = { id: idOf(haproxy), icon: 'haproxy', name: ['Load balancer'] } as const;
  if (haproxy.status !== 'running')
    return drawTiled(area, { ...box, status: [haproxy.status], tone: 'fault' });

  const used = listUsedHosts(panel);
  if (used.length === 0) {
    // An edited rule can turn down servers that pass their checks.
    const reason = backends.some(({ isUp }) => isUp) ? 'sends to no server' : 'no healthy server';
    return drawTiled(area, { ...box, status: [reason], tone: 'degraded' });
  }
  const some = [
    used.join(used.length > 2 ? ', ' : ' and '),
    `${used.length} of ${backends.length}`,
  ];
  const all = used.length === 2 ? 'both' : `all ${used.length}`;
  const servers = used.length === backends.length ? [all] : some;
  const isBehind = listComponents(panel, 'kube-apiserver').some(
    ({ host, status }) => status === 'off' && used.includes(host),
  );
  const verbs = isBehind ? ['still sends to', 'still uses'] : ['sends to'];
  const status = verbs.flatMap((verb) => servers.map((them) => `${verb} ${them}`));
  return drawTiled(area, { ...box, status, tone: 'normal' });
}

/** You and the load balancer, in a row at `y`. The load balancer is centered if there's room. */
export function drawEntrance(panel: Panel, y: number): Part & { readonly balancer: Box } {
  const { width } = panel;
  const isRoomy = width > 400;
  const area = isRoomy
    ? rect(width / 2 - 92, y, 184, CLIENT_SIZE)
    : rect(width - 1 - BALANCER_WIDTH, y, BALANCER_WIDTH, CLIENT_SIZE);
  const balancer = drawBalancer(panel, area);
  const icon = iconAt(LABEL_WIDTH + 6, y);
  const wire: Point[] = [
    [right(icon), centerY(area)],
    [area.x, centerY(area)],
  ];
  const you = drawClient(panel, 'you', icon, 'left');
  return { ...combine({ boxes: [balancer] }, you, connect('you', balancer.id, wire)), balancer };
}

/** A wire from the load balancer to each API server's card, which may be above it or below. */
export function connectServers(panel: Panel, balancer: Box, cardOf: (host: string) => Rect): Part {
  const wires = listComponents(panel, 'kube-apiserver').map((server) => {
    const card = cardOf(server.host);
    const isAbove = card.y < balancer.y;
    const start: Point = [centerX(balancer), isAbove ? balancer.y : bottom(balancer)];
    const end: Point = [centerX(card), isAbove ? bottom(card) : card.y];
    const isUsed = listUsedHosts(panel).includes(server.host);
    return connect(balancer.id, idOf(server), turnBetween(start, end), usedIf(isUsed));
  });
  return combine(...wires);
}
