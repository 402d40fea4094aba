import type { IconName } from '../icons.ts';
import { drawCard } from '../shapes/cards.ts';
import { rect, type Rect } from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';

export const CAPTION = 32;

/** A card with only an icon and a name. `y` is the top of its caption. */
export function drawPlainCard(card: Rect, name: string, icon: IconName = 'host', y = card.y): Box {
  const caption = { name: rect(card.x + 28, y, card.width - 32, CAPTION) };
  return {
    ...drawCard(card, caption, { name: [name], details: [], tone: 'normal' }),
    tile: { ...rect(card.x + 8, y + 8.5, 15, 15), icon },
  };
}
