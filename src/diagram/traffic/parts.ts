/* The boxes and wires that the recorded figures share. Their ids are the hops of a request. */
import type { PanelFrame } from '../../../labs/host/protocol/figure.ts';
import type { ComponentState } from '../../../labs/host/protocol/protocol.ts';
import type { IconName } from '../icons.ts';
import { centerX, centerY, rect, right, type Point, type Rect } from '../shapes/geometry.ts';
import type { Box, Drawing, Line, Route, Tone } from '../shapes/shapes.ts';
import { fitText, LINE_HEIGHT, type TextSpec } from '../shapes/text.ts';

/** Where every request starts. */
export const CLIENT = 'kubectl';
export const CARD_PADDING = 5;
export const CAPTION_HEIGHT = 22;
export const COMPONENT_HEIGHT = 32;
export const CLIENT_SIZE = 34;
const CLIENT_LABEL_WIDTH = 66;
/** A load balancer this wide has room for the names of two servers. */
const NAMING_WIDTH = 176;

export interface TrafficDrawing extends Drawing {
  /** The middle of the right edge of each host's switch. */
  readonly switches: Readonly<Record<string, Point>>;
}

const CLIENT_STATES = {
  OK: { wording: ['works'], tone: 'good' },
  Degraded: { wording: ['some fail'], tone: 'degraded' },
  Down: { wording: ['fails'], tone: 'degraded' },
} as const;

export const idOf = ({ host, name }: ComponentState): string => `${host}/${name}`;

export function listComponents(frame: PanelFrame, name: ComponentState['name']): ComponentState[] {
  return frame.components.filter((component) => component.name === name);
}

/** @param hasSwitch whether a switch takes the place of the word "off" */
export function drawHost({ host, status }: ComponentState, area: Rect, hasSwitch = false): Box {
  const caption = rect(area.x + 8, area.y + 1, area.width - 16, CAPTION_HEIGHT);
  const isOff = status === 'off';
  const texts = [fitText(caption, { wording: [host], style: 'title' })];
  if (isOff && !hasSwitch)
    texts.push(
      fitText(caption, { wording: ['off'], style: 'name', anchor: 'end', tone: 'degraded' }),
    );
  // The components' labels name the hosts that are on.
  const label = isOff ? `${host} is powered off` : '';
  return { ...area, id: host, kind: 'card', tone: isOff ? 'fault' : 'normal', texts, label };
}

/** The place of a host's component, counting from the top. */
export function slotIn(card: Rect, row = 0, gap = 0): Rect {
  const y = card.y + CAPTION_HEIGHT + row * (COMPONENT_HEIGHT + gap);
  return rect(card.x + CARD_PADDING, y, card.width - 2 * CARD_PADDING, COMPONENT_HEIGHT);
}

/** @param hasSwitch whether its host has no room for the word "off" */
export function drawComponent(
  frame: PanelFrame,
  component: ComponentState,
  area: Rect,
  hasSwitch = false,
): Box {
  const name = component.name === 'etcd' ? 'etcd' : 'API server';
  const { status, tone } = describe(frame, component);
  const shown = tone === 'off' && !hasSwitch ? undefined : status;
  const box = drawTiled(area, {
    id: idOf(component),
    icon: component.name,
    name,
    status: shown,
    tone,
  });
  return { ...box, label: `${name} on ${component.host}: ${status ?? 'running'}` };
}

function describe(frame: PanelFrame, component: ComponentState): { status?: string; tone: Tone } {
  const { name, problem, status } = component;
  if (status === 'off') return { tone: 'off', status: 'off' };
  if (status !== 'running') return { tone: 'pending', status: 'starting' };
  if (name === 'etcd' && !frame.etcd.hasQuorum) return { tone: 'fault', status: 'no quorum' };
  if (name === 'etcd' && problem !== undefined) return { tone: 'pending', status: 'electing' };
  return problem === undefined ? { tone: 'normal' } : { tone: 'degraded', status: problem };
}

/** It says what HAProxy does, which may not match the hosts yet. */
export function drawBalancer(frame: PanelFrame, area: Rect): Box {
  const used = frame.backends.filter(({ isUp }) => isUp).map(({ host }) => host);
  const isFull = used.length === frame.backends.length;
  const canName = used.length === 1 || area.width >= NAMING_WIDTH;
  const some = canName ? used.join(' and ') : `${used.length} of ${frame.backends.length}`;
  const servers = isFull ? `all ${used.length}` : some;
  return drawTiled(area, {
    id: idOf(listComponents(frame, 'haproxy')[0]!),
    icon: 'haproxy',
    name: 'Load balancer',
    status: used.length === 0 ? 'no healthy server' : `sends to ${servers}`,
    tone: used.length === 0 ? 'degraded' : 'normal',
  });
}

interface Tiled {
  readonly id: string;
  readonly icon: IconName;
  readonly name: string;
  readonly status: string | undefined;
  readonly tone: Tone;
}

function drawTiled(area: Rect, { icon, id, name, status, tone }: Tiled): Box {
  const isRoomy = area.width >= 110;
  const size = isRoomy ? 24 : 16;
  const margin = isRoomy ? 6 : 4;
  const tile = { ...rect(area.x + margin, centerY(area) - size / 2, size, size), icon };
  const left = right(tile) + margin;
  const lines: TextSpec[] = [{ wording: [name], style: 'name' }];
  if (status !== undefined) lines.push({ wording: [status] });
  const texts = stackLines(rect(left, area.y, right(area) - left - 1, area.height), lines);
  const label = `${name}${status === undefined ? '' : `: ${status}`}`;
  return { ...area, id, kind: 'component', tone, tile, texts, label };
}

/** @param icon the icon's place, which the wire starts from */
export function drawClient({ health }: PanelFrame, icon: Rect, side: 'below' | 'left'): Box {
  const anchor = side === 'below' ? 'middle' : 'end';
  const words =
    side === 'below'
      ? rect(centerX(icon) - CLIENT_LABEL_WIDTH / 2, icon.y + CLIENT_SIZE, CLIENT_LABEL_WIDTH, 34)
      : rect(icon.x - 6 - CLIENT_LABEL_WIDTH, icon.y, CLIENT_LABEL_WIDTH, CLIENT_SIZE);
  const state = CLIENT_STATES[health];
  const texts = stackLines(words, [
    { wording: [CLIENT], style: 'title', anchor },
    { ...state, style: 'name', anchor },
  ]);
  const width = Math.max(right(icon), right(words)) - words.x;
  const area = rect(words.x, icon.y, width, words.y + words.height - icon.y);
  const tile = { ...icon, icon: 'kubectl' } as const;
  const label = `${CLIENT}: ${state.wording[0]}`;
  return { ...area, id: CLIENT, kind: 'note', tone: 'normal', tile, texts, label };
}

function stackLines(area: Rect, lines: readonly TextSpec[]): Box['texts'] {
  const pitch = LINE_HEIGHT + 1;
  const top = centerY(area) - (lines.length * pitch) / 2;
  return lines.map((line, at) => fitText(rect(area.x, top + at * pitch, area.width, pitch), line));
}

/** A connection, as the line that's drawn and the route that its dots follow. */
export function connect(
  from: string,
  to: string,
  points: readonly Point[],
  isUsed = true,
): { lines: Line[]; routes: Route[] } {
  const status = isUsed ? 'ok' : 'idle';
  return {
    lines: [{ id: `${from} → ${to}`, kind: 'call', status, points, hasArrow: false }],
    routes: [{ from, to, points }],
  };
}

/** A wire from the top of the load balancer to the bottom of each API server's host. */
export function connectServers(frame: PanelFrame, balancer: Box, cards: readonly Rect[]) {
  return listComponents(frame, 'kube-apiserver').map((server, at) => {
    const card = cards[at]!;
    const start: Point = [centerX(balancer), balancer.y];
    const end: Point = [centerX(card), card.y + card.height];
    const isUsed = frame.backends.some(({ host, isUp }) => host === server.host && isUp);
    return connect(balancer.id, idOf(server), turnBetween(start, end), isUsed);
  });
}

/** A vertical wire that moves sideways halfway along. */
export function turnBetween(start: Point, end: Point): Point[] {
  if (start[0] === end[0]) return [start, end];
  const y = Math.round((start[1] + end[1]) / 2);
  return [start, [start[0], y], [end[0], y], end];
}
