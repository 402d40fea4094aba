/* Hosts, and the components on them. */
import type { FigureHost } from '../../../../labs/host/protocol/figure.ts';
import type { ComponentName, ComponentState } from '../../../../labs/host/protocol/protocol.ts';
import { bottom, centerX, centerY, isNarrow, rect, right } from '../../shapes/geometry.ts';
import { splitColumns, type Point, type Rect } from '../../shapes/geometry.ts';
import type { Box, Text, Tone } from '../../shapes/shapes.ts';
import { fitText, type TextVariants } from '../../shapes/text.ts';
import { combine, findComponent, idOf, listHosts, type Panel, type Part } from './panel.ts';
import { BOX_HEIGHT, drawTiled, withDots } from './tiled.ts';

export const CARD_PADDING = 5;
export const CAPTION_HEIGHT = 24;
export const CARD_HEIGHT = CAPTION_HEIGHT + BOX_HEIGHT + CARD_PADDING;
const SWITCH_WIDTH = 30;
/** A narrower card has its switch below its name. */
export const ONE_LINE_WIDTH = 72;

const NAMES: Readonly<Partial<Record<ComponentName, TextVariants>>> = {
  'kube-apiserver': ['API server', 'API'],
  'kube-scheduler': ['Scheduler'],
  'kube-controller-manager': ['Controller manager'],
};

/** @param role what it's for, if there's room to say so */
export function drawHost(
  { controls }: Panel,
  { isNotReady, isOn, name }: Pick<FigureHost, 'isNotReady' | 'isOn' | 'name'>,
  area: Rect,
  role?: string,
): Part {
  const hasSwitch = controls.includes(name);
  const isTight = area.width < ONE_LINE_WIDTH;
  const caption = rect(area.x + 7, area.y + 1, area.width - 14, CAPTION_HEIGHT - 1);
  const anchor = isTight ? 'middle' : 'start';
  const title = fitText(caption, { wording: [name], style: 'title', anchor });
  const texts = [title];
  const rest = { ...caption, x: right(title) + 6, width: right(caption) - right(title) - 6 };
  if (role !== undefined) texts.push(fitText(rest, { wording: [role] }));
  const problem = isOn ? isNotReady && 'NotReady' : 'off';
  if (problem && !hasSwitch)
    texts.push(
      fitText(rest, { wording: [problem], style: 'name', anchor: 'end', tone: 'degraded' }),
    );

  // The components' labels name the hosts that are fine.
  const label = problem ? `${name} is ${isOn ? problem : 'powered off'}` : '';
  const place: Point = isTight
    ? [centerX(area) + SWITCH_WIDTH / 2, centerY(caption) + CAPTION_HEIGHT - 5]
    : [right(area) - CARD_PADDING, centerY(caption)];
  return {
    boxes: [{ ...area, id: name, kind: 'card', tone: isOn ? 'normal' : 'fault', texts, label }],
    places: hasSwitch ? { [name]: place } : {},
  };
}

/** The place of a host's component, `top` below its caption. */
export function slotIn(card: Rect, top = 0): Rect {
  const y = card.y + CAPTION_HEIGHT + top;
  return rect(card.x + CARD_PADDING, y, card.width - 2 * CARD_PADDING, BOX_HEIGHT);
}

/** The top row of a layout: three control-plane nodes, each with one replica of a component. */
export function drawReplicas(panel: Panel, name: ComponentName) {
  const hosts = listHosts(panel, 'control-plane');
  const margin = isNarrow(panel.width) ? 1 : 84;
  const row = rect(margin, 1, panel.width - 2 * margin, CARD_HEIGHT);
  const cards = splitColumns(row, [1, 1, 1], isNarrow(panel.width) ? 6 : 14);
  const drawn = hosts.map((host, at) => {
    const replica = drawComponent(panel, findComponent(panel, host.name, name), slotIn(cards[at]!));
    return combine(drawHost(panel, host, cards[at]!), { boxes: [replica] });
  });
  const cardOf = (host: string): Rect => cards[hosts.findIndex((known) => known.name === host)]!;
  return { ...combine(...drawn), cardOf, bottom: bottom(row) };
}

/** @param detail the status of a component that has no problem */
export function drawComponent(
  panel: Panel,
  component: ComponentState,
  area: Rect,
  detail?: TextVariants,
): Box {
  const { host, name: icon } = component;
  const name = NAMES[icon] ?? [icon];
  const { status = detail, tone } = describeComponent(panel, component);
  // A host without a switch says "off" itself.
  const shown = tone === 'off' && !panel.controls.includes(host) ? undefined : status;
  const box = drawTiled(area, { id: idOf(component), icon, name, status: shown, tone });
  return { ...box, label: `${name[0]} on ${host}: ${status?.[0] ?? 'running'}` };
}

export function describeComponent(
  { frame, view }: Panel,
  { name, problem, role, status }: ComponentState,
): { status?: TextVariants; tone: Tone } {
  if (status === 'off') return { tone: 'off', status: ['off'] };
  if (status === 'stopped' || status === 'frozen') return { tone: 'fault', status: [status] };
  if (problem === 'stopping') return { tone: 'fault', status: [problem] };
  if (status !== 'running') return { tone: 'pending', status: ['starting'] };
  if (name === 'etcd' && !frame.etcd.hasQuorum)
    return { tone: 'fault', status: ['no quorum', 'stalled'] };
  if (name === 'etcd' && problem !== undefined) return { tone: 'pending', status: ['electing'] };
  if (problem !== undefined) return { tone: 'degraded', status: [problem, 'failing'] };
  if (view.type === 'nodes')
    return role === 'standby' ? { tone: 'pending', status: ['starting'] } : { tone: 'normal' };
  if (role === 'standby') return { tone: 'inactive', status: [role] };
  return role === 'leader' ? { tone: 'leader', status: [role] } : { tone: 'normal' };
}

/** A dot for each of etcd's members and a verdict, at the right of an area. */
export function drawQuorum({ frame }: Panel, area: Rect, wording: TextVariants): Text {
  const { available, hasQuorum, members } = frame.etcd;
  const tone = hasQuorum ? 'good' : 'degraded';
  return withDots(
    fitText(area, { wording, style: 'name', anchor: 'end', tone }),
    available,
    members,
  );
}

/** The row above a layout that's about etcd's quorum. */
export function drawTitle(panel: Panel, area: Rect): Box {
  const { available, hasQuorum, members, needed } = panel.frame.etcd;
  const status = hasQuorum ? 'etcd has a quorum' : 'etcd has no quorum';
  const rule = `A quorum is ${needed} of ${members}`;
  const { title } = panel;
  const heading = fitText(area, {
    wording: [title ? `${title} etcd` : rule],
    ...(title && { style: 'title' }),
  });
  return {
    ...area,
    id: 'title',
    kind: 'note',
    tone: hasQuorum ? 'good' : 'degraded',
    texts: [{ ...heading, ...(!title && { tone: 'inactive' }) }, drawQuorum(panel, area, [status])],
    label: `${title ? `${title}: ` : ''}${status}, with ${available} of ${members} members up`,
  };
}
