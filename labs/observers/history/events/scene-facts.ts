/* Questions about a scene. An etcd lab's scene has no `cluster`, so its units answer them. */
import type { ComponentDetails, LinkSnapshot, Scene, UnitSnapshot } from '../../scene-shape.ts';
import type { ClusterState, ComponentState, ConnectionEnd } from '../../state/state-shape.ts';

export function detailsOf(
  { machines }: Scene,
  { host, name }: ConnectionEnd,
): ComponentDetails | undefined {
  const { pods = [], units = [] } = machines.find((one) => one.name === host) ?? {};
  return units.find((one) => one.name === name) ?? pods.find((one) => one.name === name);
}

export function componentsOf({ cluster, machines }: Scene): readonly ComponentState[] {
  if (cluster) return cluster.components;
  return machines.flatMap(({ name: host, isOn, units }): ComponentState[] => {
    const unit = units.find(({ name }) => name === 'etcd');
    if (!unit) return [];
    const status = isOn ? statusOf(unit) : 'off';
    const isLeader = status === 'running' && unit.etcd?.role === 'leader';
    return [{ host, name: 'etcd', status, ...(isLeader && { role: 'leader' }) }];
  });
}

function statusOf({ etcd, isFrozen, pid, state }: UnitSnapshot): ComponentState['status'] {
  if (isFrozen) return 'frozen';
  if (state === 'inactive' || state === 'failed') return 'stopped';
  if (state !== 'activating') return 'running';
  if (pid === undefined) return 'crashing';
  // systemd calls etcd "activating" until it has found a leader.
  return etcd ? 'running' : 'starting';
}

export function findComponent(
  scene: Scene,
  { host, name }: ConnectionEnd,
): ComponentState | undefined {
  return componentsOf(scene).find((one) => one.host === host && one.name === name);
}

export function linksBetween({ links }: Scene, a: string, b: string): LinkSnapshot[] {
  return links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
}

/** Whether a component can reach none of the servers that it depends on. */
export function isCutOff(
  cluster: ClusterState | undefined,
  { host, name }: ConnectionEnd,
): boolean {
  const calls = (cluster?.connections ?? []).filter(
    ({ from, to }) => from.host === host && from.name === name && to.name !== 'kubelet',
  );
  return (
    calls.length > 0 && calls.every(({ status }) => status === 'failing' || status === 'blocked')
  );
}
