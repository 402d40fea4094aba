/* A scene's processes and connections, in Kubernetes clusters and in etcd-only labs alike. */
import type {
  ConnectionEnd,
  ConnectionState,
  Scene,
} from '../../../labs/host/protocol/protocol.ts';
import {
  componentsOf,
  findComponent,
  findHost,
  linksBetween,
} from '../../../labs/observers/account/components.ts';
import { processesOf, type ProcessView } from './processes.ts';

export function findProcess(scene: Scene, { host, name }: ConnectionEnd): ProcessView | undefined {
  const machine = findHost(scene, host);
  return machine && processesOf(machine).find((process) => process.name === name);
}

export function isSameEnd(a: ConnectionEnd, b: ConnectionEnd): boolean {
  return a.host === b.host && a.name === b.name;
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
