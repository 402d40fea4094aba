import type { StorageState } from '../../../labs/host/protocol/protocol.ts';
import { claimAppearance, claimTarget } from '../appearance/storage.ts';
import { volumeAppearance, volumeTarget } from '../appearance/storage.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { sideCaption } from '../host-card.ts';
import { POD_GAP, podSlots, type DrawnPods } from '../pod-grid.ts';
import { drawBox } from '../shapes/boxes.ts';
import { drawCard } from '../shapes/cards.ts';
import { centerX, grid, PADDING, rect, type Rect } from '../shapes/geometry.ts';
import { drawLine, verticalPath } from '../shapes/lines.ts';
import { combineShapes, type Box, type Shapes } from '../shapes/shapes.ts';
import { rankByFocus, subjectsOf } from '../subjects.ts';
import type { Target } from '../target.ts';

const HALF = 18;
/** The height of a claim's box stacked on its volume's box. */
export const STORAGE_HEIGHT = 2 * HALF;
/** The height of a storage row, including room for the line from the pod above. */
export const STORAGE_ROW = STORAGE_HEIGHT + 8;
export const REMOTE_CARD_HEIGHT = STORAGE_HEIGHT + 10;
const CAPTION_WIDTH = 88;
/** Wide enough for the names of a claim and its pod. */
const REMOTE_WIDTH_MAX = 240;

/**
 * Where to draw a claim or volume: a node's name, 'remote', or 'unbound' if there is no volume yet.
 */
export function placeOf(index: ClusterIndex, { node, volume }: StorageState): string {
  return index.host(node)?.name ?? (volume ? 'remote' : 'unbound');
}

export function storageAt(index: ClusterIndex, place: string): StorageState[] {
  return (index.state.storage ?? []).filter((one) => placeOf(index, one) === place);
}

/** Fills a row of slots. A claim goes below the pod that uses it, if that slot is free. */
export function drawStorage(
  index: ClusterIndex,
  all: readonly StorageState[],
  slots: readonly Rect[],
  focus: readonly string[],
  pods: readonly DrawnPods[] = [],
): Shapes {
  const subjects = (one: StorageState): string[] => targetsOf(one).flatMap(subjectsOf);
  const ranked = rankByFocus(all, focus, subjects, ({ claim }) => claim?.status !== 'Bound');
  const hidden = all.length > slots.length ? ranked.slice(slots.length - 1) : [];
  const free = new Set(slots);
  const parts = hidden.length > 0 ? [drawRest(hidden, take(free, slots.at(-1)))] : [];
  const unplaced: StorageState[] = [];
  for (const item of all.filter((one) => !hidden.includes(one))) {
    const user = pods.find((group) => isUsedBy(item, group))?.box;
    const slot = [...free].find(({ x }) => x === user?.x);
    if (!user || !slot) unplaced.push(item);
    else parts.push(drawPair(index, item, take(free, slot)), drawUse(user, slot, pods));
  }
  return combineShapes(...parts, ...unplaced.map((item) => drawPair(index, item, take(free))));
}

/** Volumes whose data isn't on any node, such as NFS exports. */
export function drawRemoteStorage(
  index: ClusterIndex,
  card: Rect,
  focus: readonly string[],
): Shapes {
  const items = storageAt(index, 'remote');
  const left = CAPTION_WIDTH + 2 * PADDING;
  const row = rect(card.x + left, card.y + 5, card.width - left - PADDING, STORAGE_HEIGHT);
  const frame = drawCard(card, sideCaption(card, CAPTION_WIDTH), {
    name: ['Storage'],
    details: [['not on a node']],
    tone: 'normal',
  });
  const count = Math.min(items.length, podSlots(row, items.length, { minWidth: 76 }).length);
  const width = Math.min(row.width, count * REMOTE_WIDTH_MAX);
  const slots = grid({ ...row, width }, count, count, [POD_GAP, 0]);
  return combineShapes({ boxes: [frame] }, drawStorage(index, items, slots, focus));
}

function take(free: Set<Rect>, slot = [...free][0]!): Rect {
  free.delete(slot);
  return slot;
}

function targetsOf({ claim, volume }: StorageState): Target[] {
  return [...(claim ? [claimTarget(claim)] : []), ...(volume ? [volumeTarget(volume)] : [])];
}

function isUsedBy({ claim }: StorageState, { pods }: DrawnPods): boolean {
  return pods.some((pod) => pod.namespace === claim?.namespace && claim.pods.includes(pod.name));
}

function drawPair(index: ClusterIndex, item: StorageState, slot: Rect): Partial<Shapes> {
  const { claim, node, volume } = item;
  const appearances = [
    ...(claim ? [claimAppearance(claim, placeOf(index, item) === 'remote')] : []),
    ...(volume ? [volumeAppearance(index, volume, node)] : []),
  ];
  const height = STORAGE_HEIGHT / appearances.length;
  return {
    boxes: appearances.map((appearance, at) =>
      drawBox('object', { ...slot, y: slot.y + at * height, height }, appearance),
    ),
  };
}

/** Draws the line from a pod to its claim, unless another pod is in the way. */
function drawUse(user: Box, slot: Rect, pods: readonly DrawnPods[]): Partial<Shapes> {
  if (pods.some(({ box }) => box.x === user.x && box.y > user.y)) return {};
  return drawLine(
    `claim-${user.id}`,
    'reference',
    verticalPath(user, slot, centerX(user)),
    'ok',
    false,
  );
}

/** Draws a box for the volumes that don't fit. Selecting it shows the next of them. */
function drawRest(hidden: readonly StorageState[], slot: Rect): Partial<Shapes> {
  const { length } = hidden;
  const box = drawBox('plain', slot, {
    name: [`${length} more volumes`, `${length} more`],
    details: [],
    tone: 'inactive',
    target: targetsOf(hidden[0]!)[0],
  });
  return { boxes: [box] };
}
