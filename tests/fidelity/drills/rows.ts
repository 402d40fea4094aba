import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { Setup } from './reference-ha.ts';

/** One row of the drill matrix: a failure scenario, and the recordings to compare it with. */
export interface Row {
  readonly name: string;
  /** Keys in recorded.json. */
  readonly recordings: readonly string[];
  /** The cluster to simulate. Rows that cover both topologies use the stacked one. */
  readonly setup: Setup;
  /** The faults to inject, given the index (0 to 2) of the etcd leader's node. */
  readonly faults: (etcdLeader: number) => readonly FaultAction[];
  /** How long the fault lasts. Defaults to the whole window. */
  readonly lastsUs?: number;
}

/** An action on a systemd unit of a node (0 to 2) or of the load balancer. */
export interface FaultAction {
  readonly on: number | 'lb';
  readonly unit: string;
  readonly how: 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'start';
  /** The delay after the previous action. */
  readonly afterUs?: number;
}

const stacked: Setup = { etcd: 'stacked' };
const external: Setup = { etcd: 'external' };

const kill = (on: FaultAction['on'], unit: string): FaultAction => ({ on, unit, how: 'SIGKILL' });
const killServers = (...on: number[]): FaultAction[] =>
  on.map((node) => kill(node, 'kube-apiserver'));
const killMembers = (...on: number[]): FaultAction[] => on.map((node) => kill(node, 'etcd'));
const killNodes = (...on: number[]): FaultAction[] =>
  on.flatMap((node) =>
    ['kube-apiserver', 'etcd', 'kube-controller-manager'].map((unit) => kill(node, unit)),
  );

const followers = (leader: number): [number, number] => [(leader + 1) % 3, (leader + 2) % 3];

export const rows: readonly Row[] = [
  {
    name: 'stacked: etcd follower',
    recordings: ['stacked/etcd-follower'],
    setup: stacked,
    faults: (leader) => killMembers(followers(leader)[0]),
  },
  {
    name: 'stacked: etcd leader',
    recordings: ['stacked/etcd-leader'],
    setup: stacked,
    faults: (leader) => killMembers(leader),
  },
  {
    // In both recordings, the node's etcd member had just restarted, so it was a follower.
    name: 'stacked: a whole node',
    recordings: ['stacked/node-1of3'],
    setup: stacked,
    faults: (leader) => killNodes(followers(leader)[0]),
  },
  {
    name: 'stacked: etcd quorum lost',
    recordings: ['stacked/etcd-quorum-lost'],
    setup: stacked,
    faults: (leader) => killMembers(...followers(leader)),
  },
  {
    name: 'external: etcd follower',
    recordings: ['external/etcd-follower'],
    setup: external,
    faults: (leader) => killMembers(followers(leader)[0]),
  },
  {
    name: 'external: etcd leader',
    recordings: ['external/etcd-leader'],
    setup: external,
    faults: (leader) => killMembers(leader),
  },
  {
    // In the recording, the killed node ran the etcd leader, so writes in flight failed after 7 s.
    name: 'external: an apiserver and a member',
    recordings: ['external/node-1of3'],
    setup: external,
    faults: (leader) => killNodes(leader),
  },
  {
    name: 'external: etcd quorum lost',
    recordings: ['external/etcd-quorum-lost'],
    setup: external,
    faults: (leader) => killMembers(...followers(leader)),
  },
  {
    // The recording's clock starts when the load balancer was restarted with this configuration.
    name: 'external: 1 apiserver, redispatch',
    recordings: ['external/apiserver-1of3-redispatch'],
    setup: { ...external, hasRedispatch: true },
    faults: () => [
      kill('lb', 'haproxy'),
      { on: 'lb', unit: 'haproxy', how: 'start', afterUs: SECOND / 20 },
      { on: 0, unit: 'kube-apiserver', how: 'SIGKILL', afterUs: 6 * SECOND },
    ],
  },
  {
    name: 'both: 1 apiserver',
    recordings: ['stacked/apiserver-1of3', 'external/apiserver-1of3'],
    setup: stacked,
    faults: () => killServers(0),
  },
  {
    name: 'both: 2 apiservers',
    recordings: ['stacked/apiserver-2of3', 'external/apiserver-2of3'],
    setup: stacked,
    faults: () => killServers(0, 1),
  },
  {
    name: 'both: all apiservers',
    recordings: ['stacked/apiserver-all', 'external/apiserver-all'],
    setup: stacked,
    faults: () => killServers(0, 1, 2),
  },
  {
    name: 'both: 2 nodes',
    recordings: ['stacked/node-2of3', 'external/node-2of3'],
    setup: stacked,
    faults: () => killNodes(0, 1),
  },
  {
    name: 'both: apiserver frozen',
    recordings: ['stacked/apiserver-freeze', 'external/apiserver-freeze'],
    setup: stacked,
    faults: () => [{ on: 0, unit: 'kube-apiserver', how: 'SIGSTOP' }],
    lastsUs: 20 * SECOND,
  },
  {
    name: 'both: apiserver SIGTERM',
    recordings: ['stacked/apiserver-sigterm', 'external/apiserver-sigterm'],
    setup: stacked,
    faults: () => [{ on: 0, unit: 'kube-apiserver', how: 'SIGTERM' }],
  },
  {
    name: 'both: balancer killed',
    recordings: ['stacked/lb-killed', 'external/lb-killed'],
    setup: stacked,
    faults: () => [{ on: 'lb', unit: 'haproxy', how: 'SIGKILL' }],
  },
];

export function findRows(part: string | undefined): readonly Row[] {
  return part === undefined ? rows : rows.filter(({ name }) => name.includes(part));
}
