/*
 * The Architecture view without any status, for incidents. It's drawn from a synthetic cluster with
 * only the hosts' names, roles and zones, so it can't reveal the fault.
 */
import type {
  ClusterState,
  ComponentName,
  ConnectionEnd,
  PodState,
  Scene,
  MachineSnapshot,
} from '../../labs/host/protocol/protocol.ts';
import { componentAppearance } from './appearance/components.ts';
import { ClusterIndex } from './cluster-index.ts';
import { drawView } from './index.ts';
import { drawBox } from './shapes/boxes.ts';
import type { Size } from './shapes/geometry.ts';
import type { Box, Drawing } from './shapes/shapes.ts';

const NODE_AGENTS = ['kubelet', 'containerd', 'kube-proxy'] as const;
const CONTROL_PLANE = ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager'] as const;

export function drawTopology({ machines }: Scene, size: Size): Drawing {
  const hosts = machines.map(({ isEmpty, isSpare, name, role, zone }): MachineSnapshot => ({
    name,
    role,
    // Any other host is only empty because it was reset, which may be the fault.
    ...(isSpare && isEmpty && { isEmpty }),
    ...(zone !== undefined && { zone }),
    address: '',
    isOn: true,
    units: [],
    pods: [],
  }));
  const cluster = clusterOf(hosts);
  const scene: Scene = { atUs: 0, machines: hosts, links: [], cluster };
  const index = new ClusterIndex(scene, cluster, () => false);
  const drawing = drawView('architecture', scene, size);
  return {
    ...drawing,
    boxes: drawing.boxes.map((box) => withoutStatus(index, box)),
    lines: drawing.lines.map(({ label: _label, ...line }) => line),
  };
}

/** The topology in words, for screen readers. */
export function summarizeTopology({ boxes }: Drawing): string {
  const components = boxes.filter(({ kind }) => kind === 'component').map(({ label }) => label);
  return `Cluster topology, without status: ${components.join(', ')}.`;
}

/** Removes a box's status, since the synthetic cluster's healthy status would be misleading. */
function withoutStatus(index: ClusterIndex, box: Box): Box {
  const { kind, target, texts } = box;
  if (target && 'host' in target && index.host(target.host)?.isEmpty) return box;
  if (kind === 'card') {
    return { ...box, tone: 'normal', texts: texts.slice(0, 1), label: texts[0]!.text };
  }
  if (kind === 'pod') {
    const appearance = { name: ['pods not shown', 'pods'], details: [], tone: 'inactive' } as const;
    return { ...drawBox(kind, box, appearance), id: box.id };
  }
  if (target?.type !== 'component' || target.name === 'kubectl') return box;
  const appearance = componentAppearance(index, index.component(target.host, target.name));
  // A single load balancer is one box, which also stands for its host.
  const name = box.host
    ? [`Load balancer (HAProxy on ${box.host})`, 'Load balancer']
    : appearance.name;
  return drawBox(kind, box, {
    ...appearance,
    name,
    details: [],
    tone: 'normal',
    icon: undefined,
    quorum: undefined,
  });
}

function clusterOf(hosts: readonly MachineSnapshot[]): ClusterState {
  const isStacked = !hosts.some(({ role }) => role === 'etcd');
  const byRole: Readonly<Record<MachineSnapshot['role'], readonly ComponentName[]>> = {
    'control-plane': [...(isStacked ? (['etcd'] as const) : []), ...CONTROL_PLANE, ...NODE_AGENTS],
    worker: NODE_AGENTS,
    balancer: ['haproxy', 'keepalived'],
    etcd: ['etcd'],
    workstation: [],
  };
  const ends = hosts.flatMap(({ name: host, role }) =>
    byRole[role].map((name) => ({ host, name })),
  );
  const isAbsent = ({ host }: ConnectionEnd): boolean =>
    hosts.some(({ isEmpty, name }) => isEmpty && name === host);
  const present = ends.filter((end) => !isAbsent(end));
  const clients: ConnectionEnd[] = [{ host: 'workstation', name: 'kubectl' }, ...present];
  return {
    components: ends.map((end) => ({ ...end, status: isAbsent(end) ? 'absent' : 'running' })),
    connections: clients.flatMap((from) =>
      present.filter((to) => calls(from, to, isStacked)).map((to) => ({ from, to, status: 'ok' })),
    ),
    etcd: { members: 0, available: 0, needed: 0, hasQuorum: true },
    nodes: [],
    workloads: [],
    pods: hosts.filter(({ isEmpty, role }) => role === 'worker' && !isEmpty).map(placeholderPod),
    services: [],
    requests: [],
  };
}

function placeholderPod({ name }: MachineSnapshot): PodState {
  const state = { status: 'Running', isReady: true, isRunning: true, restarts: 0, createdUs: 0 };
  return { namespace: 'default', name, node: name, ...state };
}

function calls(from: ConnectionEnd, to: ConnectionEnd, isStacked: boolean): boolean {
  const isLocal = from.host === to.host;
  switch (to.name) {
    case 'haproxy':
      return ['kubectl', 'kubelet', 'kube-proxy'].includes(from.name);
    case 'kube-apiserver':
      return from.name === 'haproxy' || (isLocal && from.name !== to.name);
    case 'etcd':
      if (from.name === 'etcd') return from.host < to.host;
      return from.name === 'kube-apiserver' && (isLocal || !isStacked);
    case 'kubelet':
      return from.name === 'kube-apiserver';
    default:
      return to.name === 'containerd' && from.name === 'kubelet' && isLocal;
  }
}
