/* The Network view: how a Service becomes rules on each node, and where requests really go. */
import type { ClusterState, PodState, Scene } from '../../../labs/host/protocol/protocol.ts';
import type { MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { ClusterIndex, isUserObject } from '../cluster-index.ts';
import { captionHeight, needsCompactCards } from '../host-card.ts';
import { bottom, centerX, columnCount, columnWidth, fillHeight, grid } from '../shapes/geometry.ts';
import { GUTTER, isNarrow, PADDING, rect, right } from '../shapes/geometry.ts';
import type { Rect, Size, Stretch } from '../shapes/geometry.ts';
import { drawLine, path } from '../shapes/lines.ts';
import { combineShapes, type Drawing, type Shapes } from '../shapes/shapes.ts';
import { matchesAny, objectSubjects } from '../subjects.ts';
import { apiObjectsHeight, drawApiObjects } from './api-objects.ts';
import { drawNode, nodeHeight, nodeSpacing, type NetworkCard, type NodeSpacing } from './node.ts';
import type { ServiceTraffic } from './node.ts';
import { drawControlPlane, drawOtherWorkers, drawOutside } from './other-hosts.ts';
import { drawRequests } from './requests.ts';
import { chooseServices, recentRequests } from './services.ts';

const SIDE_WIDTH = 112;
const NODE_WIDTH_MIN = 278;
const ROW_GAP = 14;
/** When the workers need several rows, lines run down this margin on the right. */
const TRUNK_ROOM = 16;

interface Layout extends Size {
  readonly box: number;
  readonly spacing: NodeSpacing;
  readonly trunkX: number;
  readonly api: Rect;
  readonly outside: Rect;
  readonly controlPlane: Rect;
  readonly workers: readonly Rect[];
}

export function drawNetwork(
  scene: Scene,
  state: ClusterState,
  size: Size,
  focus: readonly string[],
  isFocused: boolean,
): Drawing {
  const services = chooseServices(state, focus);
  const traffic = { services: services.shown, requests: recentRequests(scene, state) };
  const addresses = new Set([
    ...services.shown.flatMap(({ endpoints }) => endpoints.map(({ ip }) => ip)),
    ...traffic.requests.flatMap(({ target }) => target ?? []),
  ]);
  const isShown = (pod: PodState): boolean =>
    pod.owner?.name === 'coredns'
      ? addresses.has(pod.ip ?? '')
      : isUserObject(pod) &&
        (services.shown.length === 0 ||
          addresses.has(pod.ip ?? '') ||
          matchesAny(objectSubjects('Pod', pod), focus));
  const index = new ClusterIndex(scene, state, isShown);
  const all = index.hosts('worker');
  const hosts = needsCompactCards(all.length) ? [chooseWorker(all, traffic, focus)] : all;
  const others = all.filter((host) => !hosts.includes(host));
  const count = hosts.length + Math.min(1, others.length);
  const layout = fillHeight(size.height, (stretch) =>
    layOut(count, services.shown.length, size.width, stretch),
  );
  const workers = hosts.map((host, at) =>
    drawNode(index, host, layout.workers[at]!, layout.spacing, {
      ...traffic,
      hasClient: !isFocused,
    }),
  );
  if (others.length > 0) {
    workers.push(drawOtherWorkers(index, others, layout.workers.at(-1)!, layout.spacing, traffic));
  }
  const cards = [
    ...workers,
    drawControlPlane(index, layout.controlPlane, layout.spacing, traffic),
    drawOutside(index, layout.outside, traffic),
  ];
  const { width, height } = layout;
  const shapes = combineShapes(
    drawApiObjects(index, layout.api, layout.box, services),
    ...cards,
    ...workers.map((worker) => drawWatch(index, layout, worker)),
    drawRequests(cards, traffic.requests, layout.trunkX),
  );
  return { width, height, ...shapes };
}

/** Chooses the worker to draw in full in a large cluster, where the others share one card. */
function chooseWorker(
  workers: readonly MachineSnapshot[],
  { requests }: ServiceTraffic,
  focus: readonly string[],
): MachineSnapshot {
  const wanted = [...focus, ...requests.map(({ host }) => host).toReversed()];
  return wanted.flatMap((one) => workers.filter(({ name }) => name === one))[0] ?? workers[0]!;
}

function layOut(count: number, services: number, width: number, stretch: Stretch): Layout {
  const [box, spacing, gap] = [stretch(32, 46), nodeSpacing(stretch), stretch(ROW_GAP, 24)];
  const hasSide =
    count > 0 &&
    !isNarrow(width) &&
    (count < 2 || width >= SIDE_WIDTH + 2 * (NODE_WIDTH_MIN + GUTTER));
  const left = hasSide ? SIDE_WIDTH + GUTTER : 0;
  const wraps = columnCount(count, width - left, NODE_WIDTH_MIN - (hasSide ? 0 : 18)) < count;
  const room = width - left - (wraps || !hasSide ? TRUNK_ROOM : 0);
  const api = rect(0, 0, left + room, apiObjectsHeight(left + room, services, box));
  const top = bottom(api) + gap;
  const columns = columnCount(count, room, NODE_WIDTH_MIN - (hasSide ? 0 : 18));
  const height = nodeHeight(columnWidth(room, columns), spacing);
  const workers = grid(rect(left, top, room, height), count, columns, [GUTTER, gap]);
  const end = workers.length > 0 ? bottom(workers.at(-1)!) : top + height;
  const trunkX = hasSide ? left - GUTTER / 2 : width - 10;
  const base = { width, trunkX, box, spacing, api, workers };
  if (hasSide) {
    const outside = rect(0, top, SIDE_WIDTH, 36);
    return {
      ...base,
      height: end,
      outside,
      controlPlane: rect(0, bottom(outside) + 8, SIDE_WIDTH, height - 44),
    };
  }
  const y = (count > 0 ? end : bottom(api)) + gap;
  const x = Math.min(SIDE_WIDTH, Math.round(room * 0.3)) + GUTTER;
  const controlPlane = rect(x, y, room - x, PADDING + spacing.pod + captionHeight(room - x));
  const outside = rect(0, y, x - GUTTER, controlPlane.height);
  return { ...base, height: bottom(controlPlane), outside, controlPlane };
}

/** Each kube-proxy watches the Services and EndpointSlices. The arrow follows the updates. */
function drawWatch(
  index: ClusterIndex,
  layout: Layout,
  { card, hosts, proxy }: NetworkCard,
): Partial<Shapes> {
  const isWatching = hosts.some(
    (host) => index.connections({ host, name: 'kube-proxy' })[0]?.status === 'ok',
  );
  if (index.component(hosts[0]!, 'kube-proxy').status === 'absent') return {};
  const isFirstRow = card.y === layout.workers[0]!.y;
  const x = centerX(proxy!);
  const points = isFirstRow
    ? path([x, bottom(layout.api)], { y: proxy!.y })
    : path(
        [right(layout.api), bottom(layout.api) - 16],
        { x: layout.width - 3 },
        { y: card.y - 6 },
        { x },
        { y: proxy!.y },
      );
  return drawLine(`watch-${hosts[0]}`, 'call', points, isWatching ? 'ok' : 'failing');
}
