import { boxWith, isProblem, tileOf, type Appearance, type Quorum } from './appearance.ts';
import { rect, right, type Rect } from './geometry.ts';
import type { Box, Text, Tile } from './shapes.ts';
import { BADGE_PADDING, DOT_PITCH, fitText, LINE_HEIGHT, textWidth } from './text.ts';
import type { TextSpec, TextVariants } from './text.ts';

/** The minimum height of a pod box with two lines of text, allowing for its rounded corners. */
export const TWO_LINE_POD = 31;
const HINT_HEIGHT = 36;
/** The space that a status should leave at each side of its box. */
const TEXT_MARGIN = 6;
const POD_TEXT_MARGIN = 9;
/** Largest first. `margin` is on both sides of the tile, and `end` is after the text. */
const TILES = [
  { size: 26, margin: 6, end: 4, heightMin: 38 },
  { size: 20, margin: 5, end: 4, heightMin: 28 },
  { size: 16, margin: 3.5, end: 2, heightMin: 22 },
];

/** A box with its icon, its name and as many details as fit. The words win over the icon. */
export function drawBox(kind: Box['kind'], area: Rect, appearance: Appearance): Box {
  const { room, tile } = placeTile(kind, area, appearance);
  const margin = kind === 'pod' ? POD_TEXT_MARGIN : TEXT_MARGIN;
  const slack = tile ? 2 : 2 * Math.max(0, margin - (room.x - area.x));
  const specs = listLines(kind, appearance, room, slack);
  const pitch = Math.max(LINE_HEIGHT, Math.min(LINE_HEIGHT + 2, (area.height - 8) / specs.length));
  const top = area.y + (area.height - pitch * specs.length) / 2;
  const texts = specs.map((spec, index) => {
    const inset = spec.tone === 'fault' ? BADGE_PADDING : 0;
    const line = rect(room.x + inset, top + index * pitch, room.width - 2 * inset, pitch);
    return fitText(line, { ...spec, anchor: tile ? 'start' : 'middle' });
  });
  const dots = appearance.quorum ? drawQuorum(appearance.quorum, texts[0]!, room) : [];
  return { ...boxWith(kind, area, appearance, [...texts, ...dots]), tile };
}

function placeTile(
  kind: Box['kind'],
  area: Rect,
  appearance: Appearance,
): { readonly room: Rect; readonly tile?: Tile } {
  const icon = tileOf(appearance);
  const needed = neededWidth(kind, appearance, area.height);
  for (const { end, heightMin, margin, size } of TILES) {
    const left = size + 2 * margin;
    const room = { ...area, x: area.x + left, width: area.width - left - end };
    if (!icon || area.height < heightMin || room.width < needed) continue;
    const y = area.y + (area.height - size) / 2;
    return { room, tile: { ...rect(area.x + margin, y, size, size), icon } };
  }
  const inset = area.width > 150 ? 7 : kind === 'component' && area.width < 74 ? 2 : 3;
  return { room: { ...area, x: area.x + inset, width: area.width - 2 * inset } };
}

/** The width below which the text would lose something that matters more than the icon. */
function neededWidth(kind: Box['kind'], appearance: Appearance, height: number): number {
  const { name, statusTone, tone } = appearance;
  const title = textWidth(kind === 'pod' ? (name[1] ?? name[0]!) : name[0]!, 'name');
  const count = detailRows(kind, appearance, height);
  const statuses = statusLines(appearance, count).map((wording) =>
    textWidth(kind === 'object' ? wording[0]! : wording.at(-1)!, 'name'),
  );
  const rounding = kind === 'pod' ? 4 : statusTone ? 2 * BADGE_PADDING : 0;
  if (count > 0) return Math.max(title, ...statuses) + rounding;
  const keepsStatus = isProblem(tone) || tone === 'pending' || appearance.isOneLine;
  return title + rounding + (keepsStatus ? (statuses[0] ?? 0) + textWidth(' · ', 'name') : 0);
}

function detailRows(kind: Box['kind'], { isOneLine, tone }: Appearance, height: number): number {
  // The card already says that the host is off or empty.
  if (isOneLine || tone === 'off' || tone === 'absent') return 0;
  if (kind === 'pod' && height < TWO_LINE_POD) return 0;
  return Math.max(0, Math.floor((height - 2) / LINE_HEIGHT) - 1);
}

/** A countdown takes the second row, or else as much of the first as it needs. */
function statusLines(
  { countdown, details, hidesCause }: Appearance,
  rows: number,
): readonly TextVariants[] {
  if (!countdown) return details.slice(0, hidesCause ? 1 : Math.max(1, rows));
  const [status = []] = details;
  if (rows > 1) return [status, countdown];
  return [[...status.map((text) => `${text} · ${countdown[0]}`), ...countdown]];
}

function listLines(
  kind: Box['kind'],
  appearance: Appearance,
  { height, width }: Rect,
  slack: number,
): TextSpec[] {
  const { hint = [], icon, name, statusTone, tone } = appearance;
  const rows = detailRows(kind, appearance, height);
  const statuses = tone === 'off' || tone === 'absent' ? [] : statusLines(appearance, rows);
  if (rows === 0 && statuses[0]) {
    const wording = statuses[0].flatMap((text) => name.map((one) => `${one} · ${text}`));
    // A one-line box may drop its status to fit the name, unless the status reports a problem.
    const spare = isProblem(tone) ? 0 : slack;
    const ink = tone === 'degraded' || tone === 'unready' ? 'degraded' : undefined;
    return [{ wording: [...wording, ...name], style: 'name', icon, slack: spare, tone: ink }];
  }
  const details = statuses.map((wording, at): TextSpec => {
    if (at > 0) return { wording, slack };
    return statusTone ? { wording, style: 'name', tone: statusTone } : { wording, slack, icon };
  });
  const words = name[0]!.split(' ');
  const wraps =
    kind === 'component' &&
    textWidth(name[0]!, 'name') > width &&
    words.every((word) => textWidth(word, 'name') <= width) &&
    (words.length + details.length) * LINE_HEIGHT <= height - 2;
  if (wraps)
    return [...words.map((word): TextSpec => ({ wording: [word], style: 'name' })), ...details];
  const hasHint =
    rows > 0 &&
    details.length === 0 &&
    height >= HINT_HEIGHT &&
    hint.some((one) => textWidth(one, 'detail') <= width - slack);
  return [{ wording: name, style: 'name' }, ...(hasHint ? [{ wording: hint, slack }] : details)];
}

/** After the name: a dot for each member, and how many a quorum takes. */
function drawQuorum(quorum: Quorum, name: Text, room: Rect): Text[] {
  const x = right(name) + 6;
  const dots = quorum.members * DOT_PITCH;
  const text = `needs ${quorum.needed} of ${quorum.members}`;
  const variants = [
    { text, width: dots + 2 + textWidth(text, 'detail'), quorum },
    { text, width: textWidth(text, 'detail') },
    { text: '', width: dots - 2, quorum },
  ];
  const fitting = variants.find(({ width }) => x + width <= right(room) + 1);
  return fitting
    ? [{ ...name, ...fitting, x, style: 'detail', anchor: 'start', tone: 'inactive' }]
    : [];
}

/** Text without a frame. */
export function drawNote(id: string, area: Rect, spec: TextSpec): Box {
  const { wording, tone = 'normal' } = spec;
  return { ...area, id, kind: 'note', tone, label: wording[0]!, texts: [fitText(area, spec)] };
}
