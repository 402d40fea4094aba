/* A compact list of all workloads, for an application with too many for one row of boxes. */
import type { WorkloadState } from '../../../labs/host/protocol/protocol.ts';
import { qualifiedName } from '../appearance/format.ts';
import { moreWorkloadsAppearance, workloadAppearance } from '../appearance/workloads.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { boxWith } from '../shapes/appearance.ts';
import { drawBox } from '../shapes/boxes.ts';
import { grid, isNarrow, type Rect } from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';
import { fitText } from '../shapes/text.ts';

const HEIGHT = 19;
const GAP = 4;
const WIDTH_MIN = 120;
const INSET = 5;

function sizeOf(count: number, width: number): { columns: number; rows: number } {
  const columns = Math.floor((width + GAP) / (WIDTH_MIN + GAP));
  return { columns, rows: Math.min(isNarrow(width) ? 8 : 4, Math.ceil(count / columns)) };
}

export function overviewHeight(count: number, width: number): number {
  return sizeOf(count, width).rows * (HEIGHT + GAP);
}

/**
 * Lists the workloads in the order of `all`. If they don't all fit, the lowest ranked are omitted.
 */
export function drawOverview(
  index: ClusterIndex,
  area: Rect,
  all: readonly WorkloadState[],
  ranked: readonly WorkloadState[],
): Box[] {
  const { columns, rows } = sizeOf(all.length, area.width);
  const count = Math.min(all.length, columns * rows);
  const hidden = all.length > count ? ranked.slice(count - 1) : [];
  const shown = all.filter((one) => !hidden.includes(one));
  return grid({ ...area, height: HEIGHT }, count, columns, [GAP, GAP]).map((cell, at) => {
    const box = shown[at]
      ? drawEntry(index, shown[at], cell)
      : drawBox('plain', cell, moreWorkloadsAppearance(hidden));
    // The workload in focus is drawn again below, so this copy needs a different id.
    return { ...box, id: `${box.id}#overview` };
  });
}

/** A long name is shortened so that the number of ready replicas always shows. */
function drawEntry(index: ClusterIndex, workload: WorkloadState, cell: Rect): Box {
  const { custom, desired, kind, ready } = workload;
  const appearance = workloadAppearance(index.state.pods, workload);
  const inner = { ...cell, x: cell.x + INSET, width: cell.width - 2 * INSET };
  const wording = [desired === undefined ? kind : `${ready}/${desired}`];
  const half = inner.width / 2;
  const status = fitText(
    { ...inner, x: inner.x + half, width: half },
    { wording, anchor: 'end', icon: custom ? undefined : appearance.icon },
  );
  const name = fitText(
    { ...inner, width: status.x - inner.x - GAP },
    { wording: [qualifiedName(workload), workload.name], style: 'name' },
  );
  return boxWith('object', cell, appearance, [name, status]);
}
