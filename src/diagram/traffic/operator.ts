/* You and an operator, who meet only through the objects in the API, and the pods that result. */
import { plural } from '../../ui/plural.ts';
import { bottom, centerX, isNarrow, rect, right, splitColumns } from '../shapes/geometry.ts';
import type { Rect } from '../shapes/geometry.ts';
import type { Box } from '../shapes/shapes.ts';
import { CLIENT_SIZE, drawClient, iconAt, LABEL_WIDTH } from './parts/clients.ts';
import { CAPTION_HEIGHT, CARD_PADDING, drawHost, slotIn } from './parts/hosts.ts';
import { NOTE_HEIGHT } from './parts/notes.ts';
import { finish, idOf, listComponents, listHosts } from './parts/panel.ts';
import type { Panel, TrafficDrawing } from './parts/panel.ts';
import { drawTiled } from './parts/tiled.ts';
import { connect, turnBetween, usedIf } from './parts/wires.ts';
import { drawWorkers, spanCards } from './parts/workers.ts';

const ROW_GAP = 34;

export function drawOperator(panel: Panel): TrafficDrawing {
  const { name, status } = panel.frame.operator!;
  const span = spanCards(panel, 1 + CLIENT_SIZE + ROW_GAP, false);
  const card = { ...span, height: CAPTION_HEIGHT + NOTE_HEIGHT + CARD_PADDING };
  const api = idOf(listComponents(panel, 'kube-apiserver')[0]!);
  const [frame] = drawHost(
    panel,
    { name: 'API server', isOn: true },
    card,
    'has the objects',
  ).boxes!;
  const slots = splitColumns({ ...slotIn(card), height: NOTE_HEIGHT }, [1, 1], CARD_PADDING);

  const width = isNarrow(panel.width) ? 156 : 200;
  const isRunning = status === 'running';
  const operator = drawTiled(rect(right(card) - width, 1, width, CLIENT_SIZE), {
    id: `workstation/${name}`,
    icon: 'program',
    name: ['Operator'],
    status: [isRunning ? 'watches Websites' : status],
    tone: isRunning ? 'normal' : 'fault',
  });
  const icon = iconAt(card.x + LABEL_WIDTH + 6, 1);
  const wireFrom = (client: Rect) =>
    turnBetween([centerX(client), bottom(client)], [centerX(client), card.y]);

  const workers = drawWorkers(panel, { ...span, y: bottom(card) + ROW_GAP }, []);
  const kubelets = listHosts(panel, 'worker').map((host, at) => {
    const x = centerX(workers.cards[at]!);
    const wire = turnBetween([x, workers.cards[at]!.y], [x, bottom(card)]);
    return connect(`${host.name}/kubelet`, api, wire);
  });
  return finish(
    panel,
    drawClient(panel, 'you', icon, 'left'),
    { boxes: [operator, { ...frame!, id: api }] },
    { boxes: [drawWebsite(panel, slots[0]!), drawDeployment(panel, slots[1]!)] },
    workers,
    connect('you', api, wireFrom(icon)),
    connect(operator.id, api, wireFrom(operator), usedIf(isRunning)),
    ...kubelets,
  );
}

function drawWebsite({ frame }: Panel, area: Rect): Box {
  const { website } = frame.operator!;
  return drawTiled(area, {
    id: 'website',
    kind: 'object',
    icon: 'endpoints',
    name: [website ? `Website ${website.name}` : 'No Website'],
    status: website && [`wants ${plural(website.desired, 'pod')}`],
    tone: website ? 'normal' : 'inactive',
  });
}

function drawDeployment({ frame }: Panel, area: Rect): Box {
  const { deployment } = frame.operator!;
  const box = { id: 'deployment', kind: 'object', icon: 'workload' } as const;
  if (!deployment) return drawTiled(area, { ...box, name: ['No Deployment'], tone: 'inactive' });

  const { desired, name, ready } = deployment;
  return drawTiled(area, {
    ...box,
    name: [`Deployment ${name}`],
    status: [`${ready} of ${desired} ready`],
    tone: ready < desired ? 'pending' : 'normal',
  });
}
