import { boxWith, isProblem, type Appearance } from './appearance.ts';
import { right, type Rect } from './geometry.ts';
import type { Box, Text } from './shapes.ts';
import { BADGE_PADDING, fitText, textWidth } from './text.ts';

export interface Caption {
  readonly name: Rect;
  /** Where the status goes, if not in the rest of the name's row. */
  readonly status?: Rect;
}

/** A card with its name and its status. A second detail follows them if there's room. */
export function drawCard(area: Rect, caption: Caption, appearance: Appearance): Box {
  const name = fitText(caption.name, { wording: appearance.name, style: 'title' });
  const room = caption.status ?? startingAt(caption.name, right(name) + 7);
  // Lines may pass through the middle of a caption that isn't a host's.
  const anchor = appearance.target?.type !== 'host' && room.y === caption.name.y ? 'end' : 'start';
  return boxWith('card', area, appearance, [name, ...drawStatus(room, appearance, anchor)]);
}

function drawStatus(room: Rect, appearance: Appearance, anchor: Text['anchor']): Text[] {
  const { details, icon, statusTone: tone = appearance.tone } = appearance;
  const [wording, aside = []] = details;
  if (!wording) return [];
  const padding = tone === 'fault' ? BADGE_PADDING : 0;
  const slack = appearance.needsBoth ? textWidth(aside.at(-1) ?? '', 'detail') + 4 : 0;
  const status = fitText(
    { ...room, x: room.x + padding, width: room.width - 2 * padding },
    {
      wording,
      slack,
      anchor,
      icon: padding ? undefined : icon,
      style: isProblem(tone) ? 'name' : 'detail',
      tone,
    },
  );
  const rest = startingAt(room, right(status) + padding + 4);
  const fits = aside.some((one) => textWidth(one, 'detail') <= rest.width);
  return fits
    ? [
        status,
        fitText(rest, { wording: aside, tone: aside[0] === 'NotReady' ? 'degraded' : undefined }),
      ]
    : [status];
}

export function startingAt(area: Rect, x: number): Rect {
  return { ...area, x, width: right(area) - x };
}
