/* A pod that calls a Service by its name, which needs CoreDNS, and by its IP address. */
import {
  bottom,
  centerY,
  isNarrow,
  rect,
  right,
  type Point,
  type Rect,
} from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';
import { CAPTION_HEIGHT, CARD_PADDING, drawHost, slotIn } from './parts/hosts.ts';
import { finish, type Panel, type TrafficDrawing } from './parts/panel.ts';
import { drawPod } from './parts/pods.ts';
import { drawTiled } from './parts/tiled.ts';
import { connect } from './parts/wires.ts';

const BOX = { width: 116, height: 44 };
const ROW_GAP = 24;

export function drawDns(panel: Panel): TrafficDrawing {
  const { frame, width } = panel;
  const margin = isNarrow(width) ? 1 : 84;
  const height = CAPTION_HEIGHT + 2 * BOX.height + ROW_GAP + CARD_PADDING;
  const card = rect(margin, 1, BOX.width + 2 * CARD_PADDING, height);
  const byName = drawCall(panel, 'name', { ...slotIn(card), ...BOX });
  const byIp = drawCall(panel, 'ip', { ...slotIn(card, BOX.height + ROW_GAP), ...BOX });

  const x = width - margin - BOX.width;
  const replicas = frame.dnsPods!;
  const dns = drawTiled(
    { ...BOX, x, y: byName.y },
    {
      id: 'dns',
      icon: 'service',
      name: ['CoreDNS'],
      status: [replicas === 0 ? 'no pod ready' : `${replicas} ready`],
      tone: replicas === 0 ? 'fault' : 'normal',
    },
  );
  const pod = frame.pods!.find(({ name }) => name === 'shop')!;
  const shop = drawPod(panel, pod, { ...BOX, x, y: byIp.y }, `pod/${pod.ip}`);
  const across = (from: Rect, y: number): Point[] => [
    [right(from), y],
    [x, y],
  ];
  const middle = Math.round((right(card) + x) / 2);
  const afterLookup: Point[] = [
    [right(byName), bottom(byName) - 10],
    [middle, bottom(byName) - 10],
    [middle, shop.y + 15],
    [x, shop.y + 15],
  ];
  return finish(
    panel,
    drawHost(panel, { name: 'Client pod', isOn: true }, card),
    { boxes: [byName, byIp, dns, shop] },
    connect('name', 'dns', across(byName, byName.y + 12)),
    connect('name', shop.id, afterLookup),
    connect('ip', shop.id, across(byIp, centerY(byIp) + 7)),
  );
}

function drawCall({ frame }: Panel, id: 'ip' | 'name', area: Rect): Box {
  const verdict = frame.verdicts[id]!;
  return drawTiled(area, {
    id,
    icon: 'program',
    name: [id === 'ip' ? 'Call by IP' : 'Call by name'],
    status: [{ works: 'works', unsettled: 'some errors', fails: 'fails' }[verdict]],
    tone: verdict === 'works' ? 'normal' : 'degraded',
  });
}
