/* An excerpt of the Network view: a Service, each worker's rules and pods, and the last request. */
import type { MachineSnapshot, Scene, ServiceState } from '../../../labs/host/protocol/protocol.ts';
import { componentAppearance } from '../appearance/components.ts';
import { ClusterIndex, isUserObject } from '../cluster-index.ts';

import { drawRules } from '../network/rules.ts';
import { nameAsPod } from '../focus/worker.ts';
import { drawPods } from '../pod-grid.ts';
import { drawBox } from '../shapes/boxes.ts';
import { bottom, centerX, GUTTER, rect, rowOf, splitColumns } from '../shapes/geometry.ts';
import type { Rect } from '../shapes/geometry.ts';
import { drawLine, horizontalPath, path, verticalPath } from '../shapes/lines.ts';
import { combineShapes, type Box, type Drawing, type Shapes } from '../shapes/shapes.ts';
import { CAPTION, drawPlainCard } from './cards.ts';

const BOX = 36;
const GAP = 14;
const RULES = 52;
/** Between the rules and the pods, for the request's line. */
const LANE = 24;
const POD = 38;

export function drawService(scene: Scene, width: number): Drawing {
  const index = new ClusterIndex(scene, scene.cluster!, isUserObject);
  const service = index.state.services.find(({ name }) => name === 'shop')!;
  const api = rect(0, 0, width, CAPTION + RULES + 7);
  const height = CAPTION + BOX + GAP + RULES + LANE + POD + 7;
  const hosts = index.hosts('worker');
  const cards = splitColumns(
    rect(0, bottom(api) + GAP, width, height),
    hosts.map(() => 1),
    GUTTER,
  );
  const drawNode = ({ name }: MachineSnapshot, card: Rect): Shapes => {
    const proxy = rowOf(card, CAPTION, BOX);
    const rules = rowOf(card, CAPTION + BOX + GAP, RULES);
    const component = index.component(name, 'kube-proxy');
    const status = component.status === 'running' ? 'ok' : 'failing';
    const pods = drawPods(
      index,
      index.podsOn(name),
      { ...rules, y: bottom(rules) + LANE, height: POD },
      {
        minWidth: card.width < 300 ? 66 : 110,
        restyle: (group) => {
          const appearance = nameAsPod(group);
          const { ip } = group.pods[0]!;
          if (ip === undefined) return appearance;
          // The IP takes the name's place if the status needs a line.
          return appearance.tone === 'good'
            ? { ...appearance, details: [[ip]] }
            : { ...appearance, name: [ip] };
        },
      },
    );
    const hint = ['writes the rules'];
    const boxes = [
      drawPlainCard(card, name),
      drawBox('component', proxy, { ...componentAppearance(index, component), hint }),
      drawRules(index, service, name, rules),
      ...pods.map(({ box }) => box),
    ];
    return combineShapes(
      { boxes },
      drawLine(`watch-${name}`, 'call', verticalPath(api, proxy, centerX(card) + 20), status),
      drawLine(`writes-${name}`, 'call', verticalPath(proxy, rules, centerX(card) + 20), status),
    );
  };
  const shapes = combineShapes(
    drawObjects(service, api),
    ...hosts.map((host, at) => drawNode(host, cards[at]!)),
  );
  const request = drawRequest(index, shapes.boxes);
  return { ...combineShapes(shapes, request), width, height: bottom(cards[0]!) };
}

/** Unlike the full view, this has room to list each endpoint with its state. */
function drawObjects({ clusterIP, endpoints, name }: ServiceState, card: Rect): Shapes {
  const [left, beside] = splitColumns(rowOf(card, CAPTION, RULES), [1, 1], GUTTER + 14) as [
    Rect,
    Rect,
  ];
  const details = endpoints.map(({ ip, isReady }) => [`${ip} ${isReady ? 'ready' : 'not ready'}`]);
  const boxes = [
    drawPlainCard(card, 'In the control plane'),
    drawBox('object', left, {
      name: [`Service ${name}`],
      tile: 'service',
      details: [[`ClusterIP ${clusterIP}`, clusterIP!]],
      tone: 'normal',
    }),
    drawBox('object', beside, {
      name: ['EndpointSlice'],
      tile: 'endpoints',
      details,
      tone: 'normal',
    }),
  ];
  return combineShapes({ boxes }, drawLine('selects', 'reference', horizontalPath(left, beside)));
}

/** From the first worker's rules, where requests enter, to the pod that they picked. */
function drawRequest({ state }: ClusterIndex, boxes: readonly Box[]): Partial<Shapes> {
  const request = state.requests.findLast(({ result }) => result !== 'pending');
  const rules = boxes.find(({ target }) => target?.type === 'rules')!;
  if (!request) return {};
  const pod = state.pods.find(({ ip }) => ip === request.target);
  const box = boxes.find(({ id }) => id === `pod/default/${pod?.name}`);
  const start = [rules.x + 30, bottom(rules)] as const;
  const points = box
    ? path(start, { y: bottom(rules) + 9 }, { x: box.x + 30 }, { y: box.y })
    : path(start, { y: bottom(rules) + LANE - 3 });
  const hasFailed = request.result === 'failed';
  return drawLine(`request-${request.id}`, 'request', points, hasFailed ? 'failing' : 'ok');
}
