/* The Architecture view: every component on its host, and who calls whom. */
import type { ClusterState, Scene, MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { hostFaults } from '../appearance/hosts.ts';
import { ClusterIndex, isUserObject } from '../cluster-index.ts';
import { drawBox } from '../shapes/boxes.ts';
import { fillHeight, type Rect, type Size } from '../shapes/geometry.ts';
import { combineShapes, type Box, type Drawing } from '../shapes/shapes.ts';
import type { TextVariants } from '../shapes/text.ts';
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
  return { width, height, ...shapes };
}

function drawKubectl(index: ClusterIndex, area: Rect): Box[] {
  return index
    .hosts('workstation')
    .slice(0, 1)
    .map((host) => {
      const fault = kubectlProblem(index, host);
      const isUnconfigured = index.connections({ name: 'kubectl' }).length === 0;
      const note = isUnconfigured ? ['no kubeconfig', 'no config'] : ['you'];
      const box = drawBox('plain', area, {
        name: ['kubectl'],
        fullName: `kubectl on ${host.name}`,
        target: { type: 'component', host: host.name, name: 'kubectl' },
        ...(fault
          ? { tone: 'degraded', icon: 'warning', details: [fault] }
          : { tone: 'normal', details: [note] }),
      });
      return { ...box, host: host.name };
    });
}

/** Why the reader's kubectl commands would fail, or undefined if they'd work. */
function kubectlProblem(index: ClusterIndex, host: MachineSnapshot): TextVariants | undefined {
  if (!host.isOn) return ['powered off', 'off'];
  const [call] = index.connections({ name: 'kubectl' });
  if (call?.status === 'failing' || call?.status === 'blocked') return ['no API'];
  if (index.isEtcdFull) return ['no writes'];
  return hostFaults(index, host)[0];
}
