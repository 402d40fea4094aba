import type { ComponentName, MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { componentAppearance } from '../appearance/components.ts';
import { hostAppearance } from '../appearance/hosts.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { captionBeside, captionHeight, captionOf, drawHostCard } from '../host-card.ts';
import { drawBox } from '../shapes/boxes.ts';
import {
  bottom,
  centerX,
  centerY,
  PADDING,
  right,
  rowOf,
  splitColumns,
} from '../shapes/geometry.ts';
import type { Point, Rect } from '../shapes/geometry.ts';
import { drawConnection, horizontalPath, path, verticalPath } from '../shapes/lines.ts';
import { combineShapes, type Shapes } from '../shapes/shapes.ts';
import type { Spacing } from './spacing.ts';
import { plural } from '../../ui/plural.ts';

const CLIENTS = ['kube-scheduler', 'kube-controller-manager', 'kubelet'] as const;
type Client = (typeof CLIENTS)[number];

/** The narrowest boxes that fit these components' short names. */
const SCHEDULER_WIDTH_MIN = 64;
const MANAGER_WIDTH_MIN = 70;
/** Two lines for “controller manager”, and one for its status. */
const WRAPPED_HEIGHT = 43;

/** Where the components of a control-plane node go, relative to the whole drawing. */
export interface ControlPlaneLayout {
  readonly height: number;
  readonly apiserver: Rect;
  /** Undefined if etcd is external. */
  readonly etcd: Rect | undefined;
  readonly clients: Readonly<Record<Client, readonly [Rect, readonly Point[]]>>;
  /** The x coordinate of the vertical line from the API server to etcd. */
  readonly laneX: number;
}

export function layOutControlPlane(
  card: Rect,
  { nodes, isStacked }: { readonly nodes: number; readonly isStacked: boolean },
  spacing: Spacing,
): ControlPlaneLayout {
  if (card.width < (isStacked ? 146 : 152))
    return inOneColumn(card, isStacked, { ...spacing, isRoomy: spacing.isRoomy || nodes <= 3 });
  // With several members, etcd needs its own row so that the Raft links can reach it.
  return inRows(card, isStacked, nodes === 1 && card.width >= 440, spacing);
}

function inRows(
  card: Rect,
  isStacked: boolean,
  isOneRow: boolean,
  { box, gap, isRoomy }: Spacing,
): ControlPlaneLayout {
  const rows = isStacked && !isOneRow ? 3 : 2;
  // In a narrow card, the scheduler's and the controller manager's names need some of its padding.
  const needed = SCHEDULER_WIDTH_MIN + 8 + MANAGER_WIDTH_MIN + 2 * PADDING;
  const extra = Math.max(card.width < 270 ? 2 : 0, Math.ceil((needed - card.width) / 2));
  const wider = { ...card, x: card.x - extra, width: card.width + 2 * extra };
  const row = (at: number): Rect => rowOf(wider, captionHeight(card.width) + at * (box + gap), box);
  const isTight = card.width < 200;
  const hasThree = isStacked && isOneRow;
  // The line to external etcd passes to the right of everything, including the switch.
  const lane = isStacked ? 0 : 6;
  const height = isTight && isRoomy ? Math.max(box, WRAPPED_HEIGHT) : box;
  const upper = { ...row(rows - 2), width: row(0).width - lane, height };
  const weights = isTight
    ? [SCHEDULER_WIDTH_MIN, MANAGER_WIDTH_MIN]
    : card.width < 225
      ? [70, 124]
      : [86, 145];
  const middle = splitColumns(
    upper,
    hasThree ? [1, 1, 1.2] : weights,
    hasThree ? 12 : isStacked ? 8 : 4,
  );
  const [scheduler, manager] = [middle.at(-2)!, middle.at(-1)!];
  const last = { ...row(0), y: bottom(upper) + gap };
  const width = isTight ? 54 : Math.min(110, Math.round(last.width * 0.31));
  const rest = last.width - width - (isTight ? 8 : 11);
  const kubelet = { ...last, x: isStacked ? right(last) - width : last.x, width };
  const apiserver = { ...last, x: isStacked ? last.x : right(last) - rest, width: rest };
  const down = (from: Rect): Point[] => {
    const [start, end] = [Math.max(from.x, apiserver.x), Math.min(right(from), right(apiserver))];
    if (end - start >= 16) return verticalPath(from, apiserver, Math.round((start + end) / 2));
    const x = isStacked ? right(apiserver) - 7 : apiserver.x + 12;
    return path([centerX(from), bottom(from)], { y: bottom(from) + 3 }, { x }, { y: apiserver.y });
  };
  const between = (right(scheduler) + manager.x) / 2;
  return {
    height: bottom(last) + PADDING - 1 - card.y,
    apiserver,
    etcd: isStacked ? (isOneRow ? middle[0] : row(0)) : undefined,
    laneX: hasThree ? centerX(middle[0]!) : isStacked ? between : right(last) - 3,
    clients: {
      'kube-scheduler': [scheduler, down(scheduler)],
      'kube-controller-manager': [manager, down(manager)],
      kubelet: [kubelet, horizontalPath(kubelet, apiserver)],
    },
  };
}

/** The clients share a lane down the left side, and the line to etcd runs up the right. */
function inOneColumn(
  card: Rect,
  isStacked: boolean,
  { box, isRoomy }: Spacing,
): ControlPlaneLayout {
  const gap = isRoomy ? 4 : 2;
  const lane = Math.min(9, Math.floor((card.width - 2 * PADDING - MANAGER_WIDTH_MIN) / 2));
  const first = isStacked ? 1 : 0;
  // The controller manager's name takes two lines.
  const [manager, extra] = [first + 1, isRoomy ? Math.max(0, WRAPPED_HEIGHT - box) : 0];
  const row = (at: number): Rect => {
    const top = captionHeight(card.width) + at * (box + gap) + (at > manager ? extra : 0);
    return rowOf(card, top, at === manager ? box + extra : box);
  };
  const last = row(first + CLIENTS.length);
  const apiserver = { ...last, y: last.y + gap };
  const client = (at: number): [Rect, Point[]] => {
    const area = { ...row(first + at), x: last.x + lane, width: last.width - 2 * lane };
    return [area, path([area.x, centerY(area)], { x: last.x + 4 }, { y: apiserver.y })];
  };
  return {
    height: bottom(apiserver) + PADDING - 1 - card.y,
    apiserver,
    etcd: isStacked ? row(0) : undefined,
    laneX: right(last) - 4,
    clients: {
      'kube-scheduler': client(0),
      'kube-controller-manager': client(1),
      kubelet: client(2),
    },
  };
}

export function drawControlPlane(
  index: ClusterIndex,
  host: MachineSnapshot,
  card: Rect,
  layout: ControlPlaneLayout,
): Shapes {
  const { apiserver, clients, etcd, laneX } = layout;
  const { name: node } = host;
  const component = (name: ComponentName, area: Rect): Partial<Shapes> => ({
    boxes: [drawBox('component', area, componentAppearance(index, index.component(node, name)))],
  });
  const { length: pods } = index.podsOn(node);
  const note = pods > 0 ? plural(pods, 'pod') : 'control plane';
  const appearance = hostAppearance(index, host, { drawn: ['kubelet'], note });
  const caption = etcd ? captionOf(card, 'top') : captionBeside(card, laneX);
  const [storage] = index.connections({ host: node, name: 'kube-apiserver' }, { name: 'etcd' });
  return combineShapes(
    { boxes: drawHostCard(index, host, card, caption, appearance) },
    ...(etcd
      ? [component('etcd', etcd), drawConnection(storage, verticalPath(apiserver, etcd, laneX))]
      : []),
    ...CLIENTS.flatMap((name) => {
      const [area, points] = clients[name];
      const [call] = index
        .connections({ host: node, name })
        .filter(({ to }) => to.name !== 'containerd');
      return [component(name, area), drawConnection(call, points)];
    }),
    component('kube-apiserver', apiserver),
  );
}
