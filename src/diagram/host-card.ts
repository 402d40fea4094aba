import type { MachineSnapshot } from '../../labs/host/protocol/protocol.ts';
import { zoneWording } from './appearance/zones.ts';
import type { ClusterIndex } from './cluster-index.ts';
import { drawBox, drawCard, type Appearance, type Caption } from './shapes/boxes.ts';
import { bottom, CAPTION_HEIGHT, centerY, rect, right, type Rect } from './shapes/geometry.ts';
import type { Box } from './shapes/shapes.ts';
import { textWidth } from './shapes/text.ts';

const SECOND_LINE = 14;
const TEXT_INSET = 10;
/** What a zone's tag leaves for a status on the same line, enough for `NotReady` and its icon. */
const STATUS_ROOM = 76;
const TAG_WIDTH_MAX = 150;
const TAG_HEIGHT = 15;
const TAG_PADDING = 8;

/** With this many workers, full cards would push half of them out of view. */
export function needsCompactCards(workers: number): boolean {
  return workers >= 6;
}

/** A narrow card has its status on a second line. */
export function captionHeight(cardWidth: number): number {
  return cardWidth < 215 ? CAPTION_HEIGHT + SECOND_LINE : CAPTION_HEIGHT;
}

export function captionOf(card: Rect, edge: 'top' | 'bottom'): Caption {
  const height = captionHeight(card.width);
  const y = edge === 'top' ? card.y + 1 : bottom(card) - height;
  const name = rect(card.x + TEXT_INSET, y, card.width - 2 * TEXT_INSET, CAPTION_HEIGHT - 1);
  return height === CAPTION_HEIGHT ? { name } : { name, status: { ...name, y: y + SECOND_LINE } };
}

/** A two-line caption at the left end of a short, wide card. */
export function sideCaption(card: Rect, width: number): Caption {
  const name = rect(card.x + 8, centerY(card) - SECOND_LINE, width, SECOND_LINE);
  return { name, status: { ...name, y: centerY(card) } };
}

/** A host's card, with a tag for its zone after the name. */
export function drawHostCard(
  { scene }: ClusterIndex,
  host: MachineSnapshot,
  area: Rect,
  caption: Caption,
  appearance: Appearance,
): Box[] {
  const { name } = caption;
  const { zone } = host;
  if (zone === undefined) return [drawCard(area, caption, appearance)];
  const x = name.x + textWidth(host.name, 'title') + 5;
  const room = Math.min(TAG_WIDTH_MAX, right(name) - x - (caption.status ? 0 : STATUS_ROOM));
  const wording = zoneWording(scene, zone);
  const text =
    wording.find((one) => textWidth(one, 'name') + TAG_PADDING <= room) ?? wording.at(-1)!;
  const width = textWidth(text, 'name') + TAG_PADDING;
  const y = Math.min(name.y + (caption.status ? 1 : 2), bottom(name) - TAG_HEIGHT);
  const tag = drawBox('plain', rect(x, y, width, TAG_HEIGHT), {
    name: [text],
    fullName: `Zone ${zone}`,
    details: [],
    tone: 'inactive',
    target: { type: 'zone', name: zone },
  });
  const status = caption.status ?? {
    ...name,
    x: right(tag) + 5,
    width: right(name) - right(tag) - 5,
  };
  return [drawCard(area, { name, status }, appearance), { ...tag, id: `${tag.id}#${host.name}` }];
}
