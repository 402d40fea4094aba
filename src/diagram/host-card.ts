import type { MachineSnapshot } from '../../labs/host/protocol/protocol.ts';
import { zoneWording } from './appearance/zones.ts';
import type { ClusterIndex } from './cluster-index.ts';
import type { Appearance } from './shapes/appearance.ts';
import { drawBox } from './shapes/boxes.ts';
import { drawCard, startingAt, type Caption } from './shapes/cards.ts';
import { bottom, centerY, rect, right, type Rect } from './shapes/geometry.ts';
import type { Box, PowerSwitch } from './shapes/shapes.ts';
import { textWidth } from './shapes/text.ts';

export const SWITCH = { width: 30, height: 24 };
const SWITCH_ROOM = SWITCH.width + 1;
const SECOND_LINE = 14;
const TEXT_INSET = 7;
const ICON_SIZE = 15;
const ICON_ROOM = ICON_SIZE + 5;
/** What a zone's tag leaves for a status on the same line, enough for the badge “powered off”. */
const STATUS_ROOM = 86;
const TAG_WIDTH_MAX = 150;
const TAG_HEIGHT = 15;
const TAG_PADDING = 8;
const TAG_OVERHANG = 5;

/** With this many workers, full cards would push half of them out of view. */
export function needsCompactCards(workers: number): boolean {
  return workers >= 6;
}

/** A narrow card has its status on a second line. */
export function captionHeight(cardWidth: number): number {
  return SWITCH.height + 2 + (cardWidth < 215 ? SECOND_LINE : 0);
}

export function captionOf(card: Rect, edge: 'top' | 'bottom'): Caption {
  const height = captionHeight(card.width);
  const y = edge === 'top' ? card.y + 1 : bottom(card) - height;
  const name = rect(card.x + TEXT_INSET, y, card.width - 2 * TEXT_INSET, SWITCH.height);
  if (height < SWITCH.height + SECOND_LINE) return { name };
  return { name, status: { ...name, y: bottom(name) - 1, height: SECOND_LINE } };
}

/** A two-line caption at the left end of a short, wide card. */
export function sideCaption(card: Rect, width: number): Caption {
  const name = rect(card.x + 8, centerY(card) - SECOND_LINE, width, SECOND_LINE);
  return { name, status: { ...name, y: centerY(card) } };
}

/** Keeps a caption clear of a line that leaves the top of the card at `laneX`. */
export function captionBeside(card: Rect, laneX: number): Caption {
  const { name, status } = captionOf(card, 'top');
  const before = (area: Rect): Rect => ({ ...area, width: laneX - 3 - area.x });
  return { name: before(name), ...(status && { status: before(status) }) };
}

/** A switch at the right end of a row. */
export function switchIn(row: Rect, { isOn, name }: MachineSnapshot): PowerSwitch {
  const y = row.y + (row.height - SWITCH.height) / 2;
  return { ...SWITCH, x: right(row) - SWITCH.width, y, host: name, isOn };
}

/**
 * A host's card. Its caption has an icon, the name, a tag for its zone, the status and a switch.
 * If they don't all fit, the icon goes, and the tag moves to the end of the status line.
 */
export function drawHostCard(
  { scene }: ClusterIndex,
  host: MachineSnapshot,
  area: Rect,
  caption: Caption,
  appearance: Appearance,
): Box[] {
  const zones = host.zone === undefined ? [] : zoneWording(scene, host.zone);
  const tagRoom = (text: string | undefined): number => (text ? tagWidth(text) + 4 : 0);
  const title = textWidth(host.name, 'title');
  const free = caption.name.width - title - (caption.status ? 0 : STATUS_ROOM);
  const overhang = Math.max(0, SWITCH_ROOM - free);
  const switchRoom = overhang < TEXT_INSET ? SWITCH_ROOM - overhang : 0;
  const spare = free - switchRoom - tagRoom(zones[0]);
  // What the API last heard from a dead node matters more than the icon.
  const aside = caption.status ? 0 : textWidth(appearance.details[1]?.at(-1) ?? '', 'detail');
  const iconRoom =
    (aside > 0 && spare > aside ? spare - aside - 6 : spare) >= ICON_ROOM + 2 ? ICON_ROOM : 0;
  const row = { ...caption.name, width: caption.name.width - switchRoom };
  const name = startingAt(row, row.x + iconRoom);
  const room = Math.min(TAG_WIDTH_MAX, free - switchRoom - iconRoom);
  const zone = zones.find((one) => tagRoom(one) <= room) ?? zones.at(-1);
  const line = caption.status ?? startingAt(name, name.x + title + tagRoom(zone) + 5);
  const isTagBelow = caption.status !== undefined && zone !== undefined && tagRoom(zone) > room;
  const status = isTagBelow ? { ...line, width: line.width - tagRoom(zone) + TAG_OVERHANG } : line;
  const icon = rect(row.x + 1, centerY(row) - ICON_SIZE / 2, ICON_SIZE, ICON_SIZE);
  const card: Box = {
    ...drawCard(area, { name, status }, appearance),
    subjects: [host.role === 'worker' ? 'workers' : host.role].filter((one) => one !== 'etcd'),
    tile: iconRoom > 0 ? { ...icon, icon: 'host' } : undefined,
    power: switchRoom > 0 ? switchIn({ ...row, width: row.width + SWITCH_ROOM }, host) : undefined,
  };
  if (!zone) return [card];
  const tag = isTagBelow
    ? drawZoneTag(host, zone, right(status) + 2, bottom(name) + TAG_HEIGHT / 2)
    : drawZoneTag(host, zone, name.x + title + 4, centerY(name));
  return [card, tag];
}

function tagWidth(text: string): number {
  return textWidth(text, 'name') + TAG_PADDING;
}

function drawZoneTag({ name, zone }: MachineSnapshot, text: string, x: number, y: number): Box {
  const tag = drawBox('plain', rect(x, y - TAG_HEIGHT / 2, tagWidth(text), TAG_HEIGHT), {
    name: [text],
    fullName: `Zone ${zone}`,
    details: [],
    tone: 'inactive',
    target: { type: 'zone', name: zone! },
  });
  return { ...tag, id: `${tag.id}#${name}` };
}
