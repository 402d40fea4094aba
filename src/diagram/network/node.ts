import type {
  RequestState,
  MachineSnapshot,
  ServiceState,
} from '../../../labs/host/protocol/protocol.ts';
import { componentAppearance } from '../appearance/components.ts';
import { hostAppearance } from '../appearance/hosts.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import { captionHeight, captionOf, drawHostCard } from '../host-card.ts';
import { drawBox } from '../shapes/boxes.ts';
import {
  bottom,
  centerX,
  PADDING,
  right,
  rowOf,
  type Rect,
  type Stretch,
} from '../shapes/geometry.ts';
import { drawLine, verticalPath } from '../shapes/lines.ts';
import { combineShapes, type Box, type Shapes } from '../shapes/shapes.ts';
import { drawBackends, type Backend } from './backends.ts';
import { clientAppearance } from './client.ts';
import { drawRules } from './rules.ts';
import { serviceKey } from './services.ts';

const CLIENT_WIDTH = 80;
const TABLE_GAP = 4;
/** The margin to the right of the rules boxes, where request lines leave them. */
export const EXIT_MARGIN = 12;

export interface NodeSpacing {
  readonly proxy: number;
  readonly gap: number;
  readonly rules: number;
  readonly lane: number;
  readonly pod: number;
}

export interface ServiceTraffic {
  readonly services: readonly ServiceState[];
  readonly requests: readonly RequestState[];
}

/** What the request lines need to know about a card. */
export interface NetworkCard extends Shapes {
  readonly hosts: readonly string[];
  readonly card: Rect;
  readonly isWorker: boolean;
  readonly client: Box | undefined;
  readonly proxy: Box | undefined;
  /** The rules boxes, keyed by `serviceKey`. */
  readonly rules: ReadonlyMap<string, Box>;
  readonly backends: readonly Backend[];
  /** The y coordinate of the empty strip above the pods, which request lines run along. */
  readonly laneY: number;
}

export function nodeSpacing(stretch: Stretch): NodeSpacing {
  return {
    proxy: stretch(22, 36),
    gap: stretch(9, 16),
    rules: stretch(64, 104),
    lane: stretch(17, 30),
    pod: stretch(31, 46),
  };
}

export function nodeHeight(width: number, { gap, lane, pod, proxy, rules }: NodeSpacing): number {
  return PADDING + proxy + gap + rules + lane + pod + captionHeight(width);
}

/** A worker: kube-proxy writes the rules, and a client's packets pass through them to a pod. */
export function drawNode(
  index: ClusterIndex,
  host: MachineSnapshot,
  card: Rect,
  spacing: NodeSpacing,
  { hasClient, requests, services }: ServiceTraffic & { readonly hasClient: boolean },
): NetworkCard {
  const { name } = host;
  const top = rowOf(card, PADDING, spacing.proxy);
  const x = top.x + (hasClient ? CLIENT_WIDTH : 0) + 14;
  const column = { ...top, x, width: right(top) - EXIT_MARGIN - x };
  const kubeProxyAppearance = componentAppearance(index, index.component(name, 'kube-proxy'));
  const details =
    kubeProxyAppearance.details.length > 0 ? kubeProxyAppearance.details : [['watches the API']];
  const proxy = drawBox('component', column, { ...kubeProxyAppearance, details, isOneLine: true });
  const area = { ...column, y: bottom(top) + spacing.gap, height: spacing.rules };
  const height = Math.floor((area.height + TABLE_GAP) / Math.max(1, services.length)) - TABLE_GAP;
  const tables = services.map((service, at) =>
    drawRules(index, service, name, { ...area, y: area.y + at * (height + TABLE_GAP), height }),
  );
  const empty = drawBox('plain', area, {
    name: ['iptables'],
    fullName: `iptables on ${name}`,
    details: [['no rules for your Services', 'no rules']],
    tone: 'inactive',
  });
  const slot = { ...area, x: top.x, width: CLIENT_WIDTH };
  const clients = hasClient ? [drawBox('plain', slot, clientAppearance(name, requests))] : [];
  const podArea = { ...top, y: bottom(area) + spacing.lane, height: spacing.pod };
  const backends = drawBackends(index, [name], podArea, requests);
  const appearance = hostAppearance(index, host, {
    drawn: ['kube-proxy'],
    note: index.node(name)?.podCIDR,
  });
  const { status } = index.component(name, 'kube-proxy');
  const shapes = combineShapes(
    { boxes: drawHostCard(index, host, card, captionOf(card, 'bottom'), appearance) },
    {
      boxes: [
        proxy,
        ...clients,
        ...(tables.length > 0 ? tables : [empty]),
        ...backends.map(({ box }) => box),
      ],
    },
    drawLine(
      `writes-${name}`,
      'call',
      verticalPath(proxy, area, centerX(area)),
      status === 'running' ? 'ok' : status === 'absent' ? 'idle' : 'failing',
    ),
  );
  const rules = new Map(services.map((service, at) => [serviceKey(service), tables[at]!]));
  return {
    ...shapes,
    hosts: [name],
    card,
    isWorker: true,
    client: clients[0],
    proxy,
    rules,
    backends,
    laneY: podArea.y - spacing.lane / 2,
  };
}
