import type { Machine } from '../../labs/cluster/machine/index.ts';
import type { SimulatedCluster } from './cluster.ts';
import type { Fault } from './fault.ts';

type LinkFault = Extract<Fault, { kind: 'link' }>;

export function others(cluster: SimulatedCluster, machine: Machine): Machine[] {
  return cluster.members.filter((other) => other !== machine);
}

/** A one-way partition from every machine in `from` to every machine in `to`. */
export function cut(from: readonly Machine[], to: readonly Machine[]): LinkFault {
  const names = (machines: readonly Machine[]): string[] => machines.map(({ name }) => name);
  return { kind: 'link', from: names(from), to: names(to), change: { isCut: true } };
}

/** A fault that applies `change` to every link between members. */
export function onAllLinks(cluster: SimulatedCluster, change: LinkFault['change']): LinkFault {
  const all = cluster.members.map(({ name }) => name);
  return { kind: 'link', from: all, to: all, change };
}
