/* What goes where on a host's card: a header with a power switch, above a box for its member. */
import { textWidth } from '../shapes/text.ts';
import type { Rect } from './geometry.ts';
import type { HostView } from './ring-state.ts';

export interface CardLabel extends Rect {
  readonly kind: 'name' | 'status' | 'badge' | 'detail' | 'problem';
  readonly text: string;
}

export interface CardLayout {
  readonly icon: Rect;
  /** A small card has no room for the member's own box. */
  readonly member?: { readonly box: Rect; readonly tile: Rect };
  readonly labels: readonly CardLabel[];
}

export const LINE_PX = 16;
export const BADGE_PADDING_PX = 5;
const HEADER_PX = 28;
const INSET_PX = 5;
const TILE_PX = 26;

/** The switch's click target, which is a little larger than the switch. */
export function placeSwitch({ x, y, width }: Rect): Rect {
  return { x: x + width - 41, y: y + 2, width: 38, height: 24 };
}

export function layOutCard(host: HostView, card: Rect): CardLayout {
  const { x, y, width, height } = card;
  const { isOff, name, problem, tone } = host;
  const icon = { x: x + 7, y: y + 7, width: 14, height: 14 };
  const title = makeLabel('name', name, x + 25, y + 6);
  const star = tone === 'leader' ? '★ ' : '';
  const status = (left: number, top: number): CardLabel =>
    makeLabel(isOff ? 'badge' : 'status', star + host.status, left, top);
  if (height < HEADER_PX + 2 * LINE_PX) {
    const top = y + height - LINE_PX - 4;
    const state =
      problem && tone !== 'fault'
        ? makeLabel('problem', star + problem, icon.x, top)
        : status(icon.x, top);
    return { icon, labels: [title, state] };
  }
  const box = {
    x: x + INSET_PX,
    y: y + HEADER_PX,
    width: width - 2 * INSET_PX,
    height: height - HEADER_PX - INSET_PX,
  };
  const middle = box.y + box.height / 2;
  const tile = { x: box.x + 6, y: middle - TILE_PX / 2, width: TILE_PX, height: TILE_PX };
  const left = tile.x + TILE_PX + 6;
  const detail = listDetails(host)
    .map((text) => makeLabel(problem ? 'problem' : 'detail', text, left, middle))
    .find((label) => left + label.width <= box.x + box.width - 2);
  const state = detail
    ? [status(left, middle - LINE_PX), detail]
    : [status(left, middle - LINE_PX / 2)];
  return { icon, member: { box, tile }, labels: [title, ...state] };
}

/** The wordings of the second line, longest first. A problem matters more than the Raft state. */
function listDetails({ problem, raft }: HostView): string[] {
  if (problem) return [problem];
  return raft ? [`term ${raft.term} · rev ${raft.revision}`, `term ${raft.term}`] : [];
}

function makeLabel(kind: CardLabel['kind'], text: string, x: number, y: number): CardLabel {
  const width =
    kind === 'badge'
      ? textWidth(text, 'name') + 2 * BADGE_PADDING_PX
      : textWidth(text, kind === 'detail' ? 'detail' : 'title');
  return { kind, text, x, y, width, height: LINE_PX };
}
