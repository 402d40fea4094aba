/*
 * A diagram as text: what's wrong, then each card with its contents. It's made from the drawing
 * rather than the scene, so it can't reveal anything that the drawing hides.
 */
import type { TextSection } from '../ui/text-dialog.ts';
import { isProblem } from './shapes/appearance.ts';
import type { Box, Drawing } from './shapes/shapes.ts';

export function outlineDrawing(drawing: Drawing): TextSection[] {
  const { boxes, lines } = drawing;
  const locate = (box: Box): string => {
    const host = hostOf(box, boxes);
    return host === undefined || box.label.includes(host) ? box.label : `${box.label}, on ${host}`;
  };
  const problems = unique([
    ...boxes.filter(({ tone }) => tone === 'fault').map(locate),
    ...boxes.filter(({ tone }) => tone !== 'fault' && isProblem(tone)).map(locate),
    ...lines.map(({ label = '', status }) => (status === 'ok' || status === 'idle' ? '' : label)),
  ]);
  const changing = unique(boxes.filter(({ tone }) => tone === 'pending').map(locate));
  return [
    {
      heading: 'What’s wrong',
      lines: problems.length > 0 ? problems : ['No problems in what’s shown.'],
    },
    ...(changing.length > 0 ? [{ heading: 'In progress', lines: changing }] : []),
    ...outlineCards(drawing),
  ];
}

/** Only what is where, for a drawing that has no status. */
export function outlineCards({ boxes }: Drawing): TextSection[] {
  const list = (card: Box | undefined): string[] => {
    const inside = boxes.filter((box) => box.kind !== 'card' && cardOf(box, boxes) === card);
    return inside.map(({ label }) => label).filter(Boolean);
  };
  const cards = boxes.filter(({ kind }) => kind === 'card');
  const rest = list(undefined);
  return [
    ...cards.map((card) => ({ heading: card.label, lines: list(card) })),
    ...(rest.length > 0 ? [{ heading: 'Also in the diagram', lines: rest }] : []),
  ];
}

function hostOf(box: Box, boxes: readonly Box[]): string | undefined {
  const target = cardOf(box, boxes)?.target;
  return target?.type === 'host' ? target.host : undefined;
}

/** The innermost card around a box's center. */
function cardOf(box: Box, boxes: readonly Box[]): Box | undefined {
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const isAround = (card: Box): boolean =>
    x > card.x && x < card.x + card.width && y > card.y && y < card.y + card.height;
  return boxes.findLast((card) => card.kind === 'card' && card !== box && isAround(card));
}

function unique(labels: readonly string[]): string[] {
  return [...new Set(labels)].filter(Boolean);
}
