import type { ClusterIndex } from '../cluster-index.ts';
import { needsCompactCards } from '../host-card.ts';
import {
  bottom,
  columnCount,
  columnWidth,
  GUTTER,
  isNarrow,
  rect,
  right,
  type Rect,
} from '../shapes/geometry.ts';
import { balancerHeight } from './balancer.ts';
import { layOutControlPlane, type ControlPlaneLayout } from './control-plane.ts';
import { layOutEtcdHost, type EtcdHostLayout } from './etcd-host.ts';
import { PROGRAM_LANE, PROGRAM_WIDTH, programsBeside, programsUnder } from './programs.ts';
import type { PlacedProgram } from './programs.ts';
import type { Spacing } from './spacing.ts';
import { Tier } from './tier.ts';
import { layOutCompactWorker, layOutWorker, ONE_ROW_WIDTH, type WorkerLayout } from './worker.ts';

/** From top to bottom: external etcd, control-plane nodes, the load balancer, and its clients. */
export interface ArchitectureLayout {
  readonly width: number;
  readonly height: number;
  readonly spacing: Spacing;
  readonly etcd: Tier<EtcdHostLayout>;
  readonly controlPlane: Tier<ControlPlaneLayout>;
  readonly balancer: Rect;
  readonly workers: Tier<WorkerLayout>;
  readonly kubectl: Rect;
  readonly programs: readonly PlacedProgram[];
}

const WORKER_WIDTH_MIN = 136;
const COMPACT_WIDTH_MIN = 104;
const KUBECTL_WIDTH = 84;
const KUBECTL_HEIGHT = 34;
/** The space to the right of the load balancer, with and without the label “logs, exec”. */
const LABEL_LANE = 92;
const BARE_LANE = 18;
/** How far the load balancer has to reach below an API server for an arrow to join them. */
const OVERLAP_MIN = 16;

export function layOutArchitecture(
  index: ClusterIndex,
  width: number,
  spacing: Spacing,
): ArchitectureLayout {
  const gap = spacing.tier;
  const row = (y: number, x = 0): Rect => rect(x, y, width - x, 0);
  const narrow = isNarrow(width);
  const members = index.hosts('etcd').length || index.hosts('control-plane').length;
  const top = members > 2 ? spacing.top : 0;
  const etcd = new Tier(index.hosts('etcd'), row(top), { gap, minWidth: 96 }, (card) =>
    layOutEtcdHost(card, spacing.box),
  );
  const isStacked = etcd.hosts.length === 0;
  const controlPlane = new Tier(
    index.hosts('control-plane'),
    row(isStacked ? top : etcd.bottom + gap),
    { gap, minWidth: 96 },
    (card) =>
      layOutControlPlane(card, { isStacked, nodes: index.hosts('control-plane').length }, spacing),
  );
  // The API servers reach the kubelets directly, past the right end of the load balancer.
  const { length: workerCount } = index.hosts('worker');
  const isBelow = narrow && workerCount > 1;
  const { length: programCount } = index.programs;
  const [lane, clientWidth] = programCount > 0 ? [PROGRAM_LANE, PROGRAM_WIDTH] : [0, KUBECTL_WIDTH];
  const left = isBelow ? 0 : lane + clientWidth + GUTTER;
  const [minWidth, layOutCard] = needsCompactCards(workerCount)
    ? [COMPACT_WIDTH_MIN, layOutCompactWorker]
    : [WORKER_WIDTH_MIN, layOutWorker];
  const workerWidth = columnWidth(width - left, columnCount(workerCount, width - left, minWidth));
  // Leave room for that connection's label only if the bar still reaches below every API server.
  const hasLabel =
    !narrow &&
    workerWidth >= ONE_ROW_WIDTH &&
    controlPlane.hosts.every(
      ({ layout }) => layout.apiserver.x + OVERLAP_MIN <= width - LABEL_LANE,
    );
  const barWidth = width - (hasLabel ? LABEL_LANE : BARE_LANE);
  const balancer = rect(
    0,
    controlPlane.bottom + gap - 2,
    barWidth,
    balancerHeight(index, barWidth, spacing),
  );

  const workers = new Tier(
    index.hosts('worker'),
    row(bottom(balancer) + gap + 1, left),
    { gap, minWidth },
    (card) => layOutCard(card, spacing, workerWidth < 200 && spacing.isRoomy ? 2 : 1),
  );
  const kubectl = isBelow
    ? kubectlBelow(workers)
    : rect(lane, workers.top, clientWidth, Math.max(KUBECTL_HEIGHT, spacing.box));
  const programs = (isBelow ? programsBeside : programsUnder)(kubectl, balancer, programCount);
  const height = Math.max(workers.bottom, bottom(programs.at(-1)?.area ?? kubectl));
  return { width, height, spacing, etcd, controlPlane, balancer, workers, kubectl, programs };
}

/**
 * Centres kubectl below the gap after the first worker, so its line can run up through that gap.
 */
function kubectlBelow(workers: Tier<WorkerLayout>): Rect {
  const x = right(workers.hosts[0]!.card) + GUTTER / 2;
  return rect(x - KUBECTL_WIDTH / 2, workers.bottom + 10, KUBECTL_WIDTH, 30);
}
