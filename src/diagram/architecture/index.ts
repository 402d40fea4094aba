/* The Architecture view: every component on its host, and who calls whom. */
import type { ClusterState, Scene } from '../../../labs/host/protocol/protocol.ts';
import { kubectlAppearance } from '../appearance/kubectl.ts';
import { ClusterIndex, isUserObject } from '../cluster-index.ts';
import { drawBox } from '../shapes/boxes.ts';
import { fillHeight, type Rect, type Size } from '../shapes/geometry.ts';
import { muteEffects } from '../shapes/lines.ts';
import { combineShapes, type Box, type Drawing } from '../shapes/shapes.ts';
import { drawBalancer } from './balancer.ts';
import { drawConnections } from './connections.ts';
import { drawControlPlane } from './control-plane.ts';
import { drawEtcdHost } from './etcd-host.ts';
import { layOutArchitecture } from './layout.ts';
import { drawPrograms } from './programs.ts';
import { spacingOf } from './spacing.ts';
import { drawWorker } from './worker.ts';

export function drawArchitecture(scene: Scene, state: ClusterState, size: Size): Drawing {
  const index = new ClusterIndex(scene, state, isUserObject);
  const layout = fillHeight(size.height, (stretch) =>
    layOutArchitecture(index, size.width, spacingOf(stretch)),
  );
  const { balancer, controlPlane, etcd, height, kubectl, width, workers } = layout;
  const shapes = combineShapes(
    ...etcd.hosts.map((one) => ({ boxes: drawEtcdHost(index, one.host, one.card, one.layout) })),
    ...controlPlane.hosts.map((one) => drawControlPlane(index, one.host, one.card, one.layout)),
    { boxes: [...drawBalancer(index, balancer), ...drawKubectl(index, kubectl)] },
    ...workers.hosts.map((one) => drawWorker(index, one.host, one.card, one.layout)),
    drawConnections(index, layout),
    drawPrograms(index, layout.programs),
  );
  return { width, height, ...muteEffects(shapes) };
}

function drawKubectl(index: ClusterIndex, area: Rect): Box[] {
  return index
    .hosts('workstation')
    .slice(0, 1)
    .map((host) => ({
      ...drawBox('plain', area, kubectlAppearance(index, host)),
      host: host.name,
    }));
}
