/* Questions about a scene that work for Kubernetes clusters and for etcd-only labs alike. */
import type {
  ComponentState,
  ConnectionEnd,
  ConnectionState,
  Scene,
  EtcdSnapshot,
  LinkSnapshot,
  MachineSnapshot,
} from '../../../labs/host/protocol/protocol.ts';
import { processesOf, type ProcessView } from './processes.ts';

export function findHost(scene: Scene, host: string | undefined): MachineSnapshot | undefined {
  return scene.machines.find(({ name }) => name === host);
}

export function findProcess(scene: Scene, { host, name }: ConnectionEnd): ProcessView | undefined {
  const machine = findHost(scene, host);
  return machine && processesOf(machine).find((process) => process.name === name);
}

export function isSameEnd(a: ConnectionEnd, b: ConnectionEnd): boolean {
  return a.host === b.host && a.name === b.name;
}

export function findComponent(scene: Scene, end: ConnectionEnd): ComponentState | undefined {
  return componentsOf(scene).find((component) => isSameEnd(component, end));
}

export function componentsOf(scene: Scene): readonly ComponentState[] {
  if (scene.cluster) return scene.cluster.components;
  return scene.machines.flatMap(({ name: host, isOn }): ComponentState[] => {
    const process = findProcess(scene, { host, name: 'etcd' });
    if (!process) return [];
    const member = { host, name: 'etcd', status: isOn ? statusOf(process) : 'off' } as const;
    const { etcd } = process;
    if (member.status !== 'running' || !etcd) return [member];
    if (etcd.leaderId === undefined) return [{ ...member, problem: 'no leader' }];
    return [{ ...member, role: etcd.role === 'leader' ? 'leader' : 'follower' }];
  });
}

function statusOf({ state, pid, etcd }: ProcessView): ComponentState['status'] {
  if (state === 'failed') return 'stopped';
  if (state === 'stopping') return 'running';
  if (state !== 'starting') return state;
  if (pid === undefined) return 'crashing';
  // systemd calls etcd "activating" until it has found a leader.
  return etcd ? 'running' : 'starting';
}

/** The network faults between two hosts, in both directions. */
export function linksBetween({ links }: Scene, a: string, b: string): LinkSnapshot[] {
  return links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
}

export function connectionsOf(scene: Scene): readonly ConnectionState[] {
  if (scene.cluster) return scene.cluster.connections;
  const ends = componentsOf(scene).map(({ host, name }) => ({ host, name }));
  return ends.flatMap((from, index) =>
    ends.slice(index + 1).map((to) => ({ from, to, status: connectionStatus(scene, from, to) })),
  );
}

export function connectionStatus(
  scene: Scene,
  from: ConnectionEnd,
  to: ConnectionEnd,
): ConnectionState['status'] {
  const known = scene.cluster?.connections.find(
    (one) => isSameEnd(one.from, from) && isSameEnd(one.to, to),
  );
  if (known) return known.status;
  const links = linksBetween(scene, from.host, to.host);
  if (links.some(({ state }) => state === 'cut')) return 'blocked';
  const isDown = (end: ConnectionEnd): boolean =>
    (findComponent(scene, end)?.status ?? 'running') !== 'running';
  if (isDown(from) || isDown(to)) return 'failing';
  return links.length > 0 ? 'slow' : 'ok';
}

/** A member's Raft state, unless its process is gone or frozen. */
export function raftStateOf(scene: Scene, host: string): EtcdSnapshot | undefined {
  const end = { host, name: 'etcd' } as const;
  return findComponent(scene, end)?.status === 'running'
    ? findProcess(scene, end)?.etcd
    : undefined;
}
