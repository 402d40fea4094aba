/* Three controller managers, their Lease, and the pods that they create. */
import type { ComponentState } from '../../../labs/host/protocol/protocol.ts';
import { bottom, centerX, rect, splitColumns, type Rect } from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';
import type { TextVariants } from '../shapes/text.ts';
import { describeComponent } from './parts/hosts.ts';
import { combine, finish, idOf, listComponents } from './parts/panel.ts';
import type { Panel, TrafficDrawing } from './parts/panel.ts';
import { BOX_HEIGHT, drawTiled, stackLines } from './parts/tiled.ts';
import { drawTray, spanRow } from './parts/trial.ts';
import { connect, turnBetween, usedIf } from './parts/wires.ts';

const LEASE_WIDTH = 230;
const MANAGER_HEIGHT = 52;

export function drawLeaders(panel: Panel): TrafficDrawing {
  const lease = drawTiled(rect((panel.width - LEASE_WIDTH) / 2, 1, LEASE_WIDTH, BOX_HEIGHT), {
    id: 'lease',
    kind: 'object',
    icon: 'lease',
    name: [`Lease, held by ${panel.frame.lease!.holder}`],
    status: describeLease(panel),
    tone: 'normal',
  });
  const row = spanRow(panel, bottom(lease) + 34, MANAGER_HEIGHT);
  const areas = splitColumns(row, [1, 1, 1], 6);
  const { card, ...tray } = drawTray(panel, bottom(row) + 22, 2);
  const managers = listComponents(panel, 'kube-controller-manager').map((manager, at) => {
    const area = areas[at]!;
    const x = centerX(area);
    const status = usedIf(manager.role === 'leader');
    const toLease = turnBetween([x, area.y], [centerX(lease), bottom(lease)]);
    return combine(
      { boxes: [drawManager(panel, manager, area)] },
      // Each reaches the Lease through its own node's API server.
      connect(idOf(manager), `${manager.host}/kube-apiserver`, toLease, status),
      connect(idOf(manager), 'pods', turnBetween([x, bottom(area)], [x, card.y]), status),
    );
  });
  return finish(panel, { boxes: [lease] }, tray, ...managers);
}

function describeLease(panel: Panel): TextVariants | undefined {
  if (isContested(panel)) return ['contested, so some renewals fail'];
  const { vacancy } = panel.frame.trial!;
  if (vacancy === undefined) return undefined;
  const { isOver, seconds } = vacancy;
  return [isOver ? `taken over after ${seconds} s` : `no leader for ${seconds} s`];
}

function isContested({ frame }: Panel): boolean {
  return frame.components.filter(({ role }) => role === 'leader').length > 1;
}

function drawManager(panel: Panel, manager: ComponentState, area: Rect): Box {
  const { host, role } = manager;
  const { status: plain = ['running'], tone } = describeComponent(panel, manager);
  const status = role === 'leader' && isContested(panel) ? (['thinks it leads'] as const) : plain;
  const created = `created ${panel.frame.trial!.counts![host] ?? 0}`;
  const texts = stackLines(area, [
    { wording: [`${host} controllers`, `${host} manager`, host], style: 'name', anchor: 'middle' },
    { wording: status, anchor: 'middle', icon: role === 'leader' ? 'star' : undefined },
    { wording: [created], anchor: 'middle', tone: 'inactive' },
  ]);
  const label = `Controller manager on ${host}: ${status[0]}, ${created}`;
  return { ...area, id: idOf(manager), kind: 'component', tone, texts, label };
}
