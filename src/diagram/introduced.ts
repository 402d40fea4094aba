/* In Essentials the diagram grows: a component is left blank until its step introduces it. */
import type { Box, Drawing, Line } from './shapes/shapes.ts';

/** Blanks out the named components, except any that is the cause of a failure. */
export function hideComponents(drawing: Drawing, names: readonly string[]): Drawing {
  if (names.length === 0) return drawing;
  const isHidden = ({ target, tone }: Box): boolean =>
    target?.type === 'component' && names.includes(target.name) && tone !== 'fault';
  const hasTunnels = !names.includes('kubelet');
  const isShown = ({ kind, target }: Line): boolean => {
    if (kind === 'tunnel') return hasTunnels;
    if (target?.type !== 'connection') return true;
    return !names.includes(target.from.name) && !names.includes(target.to.name);
  };
  return {
    ...drawing,
    boxes: drawing.boxes
      .filter(({ id, kind }) => hasTunnels || kind !== 'note' || !id.includes('tunnel'))
      .map((box) => (isHidden(box) ? blank(box) : box)),
    lines: drawing.lines.filter(isShown),
  };
}

function blank({ height, id, width, x, y }: Box): Box {
  const place = { x, y, width, height };
  return { ...place, id: `blank/${id}`, kind: 'plain', tone: 'absent', texts: [], label: '' };
}
