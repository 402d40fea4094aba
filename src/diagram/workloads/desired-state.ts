import type { ReplicaSetState, WorkloadState } from '../../../labs/host/protocol/protocol.ts';
import { leaderAppearance, progressOf } from '../appearance/components.ts';
import { plural } from '../appearance/format.ts';
import { apiAppearance } from '../appearance/hosts.ts';
import { isUnhealthy, replicaSetAppearance, workloadAppearance } from '../appearance/workloads.ts';
import { isUserObject, type ClusterIndex } from '../cluster-index.ts';
import { drawBox, drawCard, type Appearance } from '../shapes/boxes.ts';
import { bottom, CAPTION, centerX, grid, isNarrow, PADDING, rect } from '../shapes/geometry.ts';
import { right, rowOf, type Rect } from '../shapes/geometry.ts';
import { drawLine, horizontal, path } from '../shapes/lines.ts';
import { combine, type Box, type Shapes } from '../shapes/shapes.ts';
import { isAmong, objectSubjects, rankByFocus } from '../subjects.ts';

const CELL_GAP = 16;
const CELL_WIDTH_MIN = 118;
/** Lets a phone show a Deployment with both of its ReplicaSets during a rollout. */
const CELL_WIDTH_TIGHT = 96;
const CELL_WIDTH_MAX = 215;
const MANAGER_WIDTH = 172;
const ARROW_ROOM = 26;
const MANAGER_ROW_GAP = 20;

/** A box that owns pods directly. */
export interface PodOwner {
  readonly box: Box;
  readonly workload: WorkloadState;
  readonly replicaSet?: string;
}

interface Chain extends Shapes {
  readonly owners: readonly PodOwner[];
}

export function desiredStateHeight(width: number, box: number): number {
  return CAPTION + box + PADDING + (isNarrow(width) ? box + MANAGER_ROW_GAP : 0);
}

/** The card of workload objects, with the controller manager that reconciles them. */
export function drawDesiredState(
  index: ClusterIndex,
  card: Rect,
  boxHeight: number,
  focus: readonly string[],
): Chain {
  const isStacked = isNarrow(card.width);
  const first = rowOf(card, CAPTION, boxHeight);
  const manager = isStacked
    ? first
    : { ...first, x: right(first) - MANAGER_WIDTH, width: MANAGER_WIDTH };
  const area = isStacked
    ? { ...first, y: bottom(first) + MANAGER_ROW_GAP }
    : { ...first, width: first.width - MANAGER_WIDTH - ARROW_ROOM };
  const { owners, ...objects } = drawWorkloads(index, area, focus);
  const look = leaderAppearance(index, 'kube-controller-manager');

  const caption = { name: rect(card.x + 10, card.y + 1, card.width - 20, CAPTION - 1) };
  const points = isStacked
    ? path([centerX(objects.boxes[0]!), bottom(manager)], { y: area.y })
    : horizontal(manager, objects.boxes.at(-1)!);
  const shapes = combine(
    { boxes: [drawCard(card, caption, apiAppearance(index, 'Desired state'))] },
    objects,
    { boxes: [drawBox('component', manager, look)] },
    drawLine('reconcile', 'progress', points, progressOf(look)),
  );
  return { ...shapes, owners };
}

function drawWorkloads(index: ClusterIndex, area: Rect, focus: readonly string[]): Chain {
  const subjects = (one: WorkloadState): string[] => objectSubjects(one.kind, one);
  const all = index.state.workloads.filter(
    (one) => isUserObject(one) || isAmong(subjects(one), focus) || one.problem !== undefined,
  );
  const ranked = rankByFocus(all, focus, subjects, isUnhealthy);
  const most = cellLimit(area.width, ranked);
  const hidden = all.length > most ? ranked.slice(most - 1) : [];
  const shown = all.filter((one) => !hidden.includes(one));
  // Cells that are left over go to ReplicaSets, those of the workload in focus first.
  let spare = most - shown.length - Math.min(1, hidden.length);
  const sets = new Map<WorkloadState, readonly ReplicaSetState[]>();
  for (const workload of ranked) {
    sets.set(workload, workload.replicaSets.slice(0, spare));
    spare -= sets.get(workload)!.length;
  }
  const count = Math.max(1, most - spare);
  const width = Math.min(area.width, count * (CELL_WIDTH_MAX + CELL_GAP) - CELL_GAP);
  const cells = grid({ ...area, width }, count, count, [CELL_GAP, 0]);
  const chains = shown.map((workload) => {
    const own = sets.get(workload)!;
    return drawChain(index, workload, own, cells.splice(0, 1 + own.length));
  });
  const rest = cells.map((cell) => drawBox('plain', cell, restAppearance(hidden)));
  const owners = chains
    .flatMap((chain) => chain.owners)
    .filter(({ workload }) => workload === ranked[0]);
  return { ...combine(...chains, { boxes: rest }), owners };
}

/** How many boxes share the row. They get narrower if that makes room for a whole rollout. */
function cellLimit(width: number, ranked: readonly WorkloadState[]): number {
  const fitting = (cell: number): number => Math.floor((width + CELL_GAP) / (cell + CELL_GAP));
  const isRollingOut = (ranked[0]?.replicaSets.length ?? 0) > 1;
  const withBothSets = ranked.length + 2;
  const least = isRollingOut && withBothSets <= fitting(CELL_WIDTH_TIGHT) ? withBothSets : 2;
  return Math.max(least, fitting(CELL_WIDTH_MIN));
}

/** Stands for the workloads that don't fit. Selecting it brings the next one into view. */
function restAppearance(hidden: readonly WorkloadState[]): Appearance {
  const [next] = hidden;
  if (!next) return { name: ['No Deployments yet'], details: [], tone: 'inactive' };
  const { length: unhealthy } = hidden.filter(isUnhealthy);
  return {
    name: [plural(hidden.length, 'more workload'), `${hidden.length} more`],
    target: { type: 'workload', kind: next.kind, namespace: next.namespace, name: next.name },
    ...(unhealthy > 0
      ? { details: [[`${unhealthy} not ready`]], tone: 'pending', icon: 'warning' }
      : { details: [], tone: 'inactive' }),
  };
}

function drawChain(
  index: ClusterIndex,
  workload: WorkloadState,
  sets: readonly ReplicaSetState[],
  cells: readonly Rect[],
): Chain {
  const head = drawBox('object', cells[0]!, workloadAppearance(index.state.pods, workload));
  const children = sets.map((set, at) =>
    drawBox('object', cells[at + 1]!, replicaSetAppearance(workload, set)),
  );
  const owners: PodOwner[] =
    sets.length === 0
      ? [{ box: head, workload }]
      : sets.map(({ name }, at) => ({ box: children[at]!, workload, replicaSet: name }));
  const lines = children.map((child, at) => {
    // Older ReplicaSets are reached underneath the newest.
    const points =
      at === 0
        ? horizontal(head, child)
        : path(
            [right(head) - 12, bottom(head)],
            { y: bottom(head) + 4 },
            { x: child.x - 9 },
            { y: bottom(child) - 8 },
            { x: child.x },
          );
    return drawLine(`owner-${child.id}`, 'reference', points);
  });
  return { ...combine({ boxes: [head, ...children] }, ...lines), owners };
}
