import type { ComponentName, MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { componentAppearance } from '../appearance/components.ts';
import { hostAppearance } from '../appearance/hosts.ts';
import { withEviction } from '../appearance/pods.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { captionHeight, captionOf, drawHostCard } from '../host-card.ts';
import { drawPods, POD_GAP } from '../pod-grid.ts';
import { drawBox } from '../shapes/boxes.ts';
import { bottom, centerX, PADDING, rowOf, splitColumns, type Rect } from '../shapes/geometry.ts';
import { drawConnection, horizontalPath, verticalPath } from '../shapes/lines.ts';
import { combineShapes, type Shapes } from '../shapes/shapes.ts';
import type { Spacing } from './spacing.ts';

const COMPONENTS: readonly ComponentName[] = ['kube-proxy', 'kubelet', 'containerd'];

/** The minimum card width at which kube-proxy, the kubelet and the runtime fit side by side. */
export const ONE_ROW_WIDTH = 242;

export interface WorkerLayout {
  readonly height: number;
  /** A compact card has neither kube-proxy nor the runtime. */
  readonly proxy?: Rect;
  readonly kubelet: Rect;
  readonly runtime?: Rect;
  readonly pods: Rect;
  readonly podRows: number;
}

/** The caption is at the bottom, so that the lines from above don't cross it. */
export function layOutWorker(card: Rect, spacing: Spacing, podRows: number): WorkerLayout {
  const { box, gap, pod } = spacing;
  const isOneRow = card.width >= ONE_ROW_WIDTH;
  const top = rowOf(card, PADDING - 1, box);
  const [proxy, kubelet, beside] = splitColumns(
    top,
    isOneRow ? [92, 70, 89] : [1.1, 1],
    isOneRow ? 10 : 6,
  );
  const runtime = beside ?? { ...top, y: bottom(top) + gap };
  const height = podRows * (pod + POD_GAP) - POD_GAP;
  const pods = { ...top, y: bottom(runtime) + POD_GAP - 1, height };
  const total = bottom(pods) + captionHeight(card.width) - card.y;
  return { height: total, proxy: proxy!, kubelet: kubelet!, runtime, pods, podRows };
}

export function layOutCompactWorker(card: Rect, spacing: Spacing, podRows: number): WorkerLayout {
  const kubelet = rowOf(card, PADDING - 1, spacing.box);
  const height = podRows * (spacing.pod + POD_GAP) - POD_GAP;
  const pods = { ...kubelet, y: bottom(kubelet) + POD_GAP - 1, height };
  return { height: bottom(pods) + captionHeight(card.width) - card.y, kubelet, pods, podRows };
}

export function drawWorker(
  index: ClusterIndex,
  host: MachineSnapshot,
  card: Rect,
  { kubelet, podRows, pods, proxy, runtime }: WorkerLayout,
): Shapes {
  const { name } = host;
  const areas = [proxy, kubelet, runtime];
  const shown = COMPONENTS.filter((_, at) => areas[at]);
  const appearance = hostAppearance(index, host, { drawn: shown, note: 'worker node' });
  const components = shown.map((one) => {
    const area = areas[COMPONENTS.indexOf(one)]!;
    return drawBox('component', area, componentAppearance(index, index.component(name, one)));
  });
  const drawn = drawPods(index, index.podsOn(name), pods, {
    minWidth: podRows > 1 && index.podsOn(name).length <= podRows ? pods.width : 76,
    rows: podRows,
    restyle: (group) => withEviction(index, group),
  });
  const frame = drawHostCard(index, host, card, captionOf(card, 'bottom'), appearance);
  const boxes = [...frame, ...components, ...drawn.map(({ box }) => box)];
  if (!runtime) return combineShapes({ boxes });
  const [socket] = index.connections({ host: name, name: 'kubelet' }, { name: 'containerd' });
  const points =
    runtime.y === kubelet.y
      ? horizontalPath(kubelet, runtime)
      : verticalPath(kubelet, runtime, centerX(kubelet));
  return combineShapes({ boxes }, drawConnection(socket, points));
}
