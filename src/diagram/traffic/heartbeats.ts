/* Each worker, below what the node controller has made of its heartbeats. */
import type { FigureHost } from '../../../labs/host/protocol/figure.ts';
import { plural } from '../../ui/plural.ts';
import { bottom, right, type Rect } from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';
import { CAPTION_HEIGHT, CARD_PADDING, drawHost, slotIn } from './parts/hosts.ts';
import { finish, listHosts, type Panel, type TrafficDrawing } from './parts/panel.ts';
import { stackLines } from './parts/tiled.ts';
import { spanRow } from './parts/trial.ts';
import { connect, turnBetween, usedIf } from './parts/wires.ts';
import { drawWorkers } from './parts/workers.ts';

const RECORD_HEIGHT = 44;
/** Between a card's name and its status. */
const WIRE_OFFSET = 84;

export function drawHeartbeats(panel: Panel): TrafficDrawing {
  const card = spanRow(panel, 1, CAPTION_HEIGHT + RECORD_HEIGHT + CARD_PADDING);
  // The cards show what's true, so they leave the API's opinion to the records above them.
  const hosts = panel.frame.hosts.map(({ isNotReady: _isNotReady, ...host }) => host);
  const actual = { ...panel, frame: { ...panel.frame, hosts } };
  const { cards, ...workers } = drawWorkers(actual, { ...card, y: bottom(card) + 48 }, ['kubelet']);
  const server = `${listHosts(panel, 'control-plane')[0]!.name}/kube-apiserver`;
  const inner = slotIn(card);
  const parts = listHosts(panel, 'worker').map((host, at) => {
    const below = cards[at]!;
    const x = Math.max(below.x, inner.x);
    const width = Math.min(right(below), right(inner)) - x;
    const record = drawRecord(panel, host, { x, y: inner.y, width, height: RECORD_HEIGHT });
    const wireX = below.x + WIRE_OFFSET;
    const wire = turnBetween([wireX, slotIn(below).y], [wireX, bottom(record)]);
    return { ...connect(`${host.name}/kubelet`, server, wire, usedIf(host.isOn)), boxes: [record] };
  });
  return finish(
    panel,
    drawHost(panel, { name: 'Node controller', isOn: true }, card, 'marks each node'),
    workers,
    ...parts,
  );
}

function drawRecord({ frame }: Panel, host: FigureHost, area: Rect): Box {
  const { isNotReady, name, silentSinceUs } = host;
  const alarms = frame.trial!.counts![name] ?? 0;
  let status = alarms > 0 ? plural(alarms, 'false alarm') : 'heartbeat every 10 s';
  if (silentSinceUs !== undefined) status = 'no heartbeat';
  const { detection, silence } = frame.trial!;
  if (silence?.node === name) status = `no heartbeat for ${silence.seconds} s`;
  if (detection?.node === name) status = `noticed after ${detection.seconds} s`;
  const verdict = `${name}: ${isNotReady ? 'NotReady' : 'Ready'}`;
  const texts = stackLines(area, [
    { wording: [verdict], style: 'name', anchor: 'middle' },
    { wording: [status], anchor: 'middle', tone: alarms > 0 ? 'degraded' : undefined },
  ]);
  const tone = isNotReady ? 'fault' : 'normal';
  const label = `The API says ${verdict}${alarms > 0 ? `, after ${plural(alarms, 'false alarm')}` : ''}`;
  return { ...area, id: `node/${name}`, kind: 'object', tone, texts, label };
}
