/* What the ring says about each host, each link and the quorum. */
import type { Scene, MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import type { Target } from '../target.ts';
import { quorumOf } from '../../../labs/observers/account/quorum.ts';
import {
  conditionOf,
  findComponent,
  linksBetween,
  raftStateOf,
} from '../../../labs/observers/account/components.ts';
import { WORKSTATION } from './layout.ts';

export type Tone = 'leader' | 'healthy' | 'plain' | 'electing' | 'fault';

export interface HostView {
  readonly name: string;
  readonly tone: Tone;
  readonly status: string;
  readonly isOff?: true;
  readonly raft?: { readonly term: number; readonly revision: number };
  /** A fault that leaves the member running. */
  readonly problem?: string;
}

export interface LinkView {
  /** 'idle': one end is down. 'active': the leader's heartbeats use it. */
  readonly state: 'ok' | 'active' | 'idle' | 'cut' | 'slow' | 'lossy';
  readonly status: string;
  /** The sender, if packets are dropped in one direction only. */
  readonly blockedFrom?: string;
}

export interface QuorumView {
  readonly tone: Tone;
  readonly title: string;
  readonly detail: string;
  readonly members: number;
  readonly available: number;
  readonly needed: number;
}

export function viewHost(scene: Scene, { name, isOn, disk }: MachineSnapshot): HostView {
  if (!isOn) return { name, tone: 'fault', status: 'powered off', isOff: true };
  const member = findComponent(scene, { host: name, name: 'etcd' });
  const raft = raftStateOf(scene, name);
  const problem = disk ? `disk ${disk.isFull ? 'full' : 'slow'}` : raft?.hasNoSpace && 'NOSPACE';
  const host = { name, ...(problem && { problem }) };
  if (!member) return { ...host, tone: 'plain', status: 'etcdctl' };
  if (!raft) {
    const isStarting = member.status === 'starting' || member.status === 'running';
    return isStarting
      ? { ...host, tone: 'electing', status: 'starting' }
      : { ...host, tone: 'fault', status: member.status };
  }
  if (raft.role === 'leader') return { ...host, raft, tone: 'leader', status: 'leader' };
  if (raft.role !== 'follower') return { ...host, raft, tone: 'electing', status: raft.role };
  const condition = conditionOf(scene, member);
  return condition === 'running'
    ? { ...host, raft, tone: 'healthy', status: member.role ?? 'follower' }
    : { ...host, raft, tone: 'electing', status: condition };
}

/** `etcd-1 leader, term 3`, `etcd-2 follower, term 3, disk full`, `etcd-3 stopped` */
export function describeHost({ name, status, raft, problem }: HostView): string {
  return [`${name} ${status}`, raft && `term ${raft.term}`, problem].filter(Boolean).join(', ');
}

export function viewLink(scene: Scene, a: HostView, b: HostView): LinkView {
  const faults = linksBetween(scene, a.name, b.name);
  const [cut, ...more] = faults.filter(({ state }) => state === 'cut');
  if (cut && more.length > 0) return { state: 'cut', status: 'partitioned' };
  if (cut)
    return { state: 'cut', status: `blocked from ${cut.from} to ${cut.to}`, blockedFrom: cut.from };
  if (faults.some(({ state }) => state === 'lossy'))
    return { state: 'lossy', status: 'losing packets' };
  if (faults.length > 0) return { state: 'slow', status: 'slow' };
  if (a.tone === 'fault' || b.tone === 'fault') return { state: 'idle', status: 'down at one end' };
  const isActive = a.name !== WORKSTATION && (a.tone === 'leader' || b.tone === 'leader');
  return { state: isActive ? 'active' : 'ok', status: 'healthy' };
}

export function viewQuorum(scene: Scene, hosts: readonly HostView[]): QuorumView {
  const { members, available, needed, hasQuorum } = quorumOf(scene);
  const isSplit =
    scene.links.some(({ state }) => state === 'cut') &&
    hosts.filter(({ raft }) => raft).length > available;
  const detail = `${available} of ${members} ${isSplit ? 'connected' : 'up'}, needs ${needed}`;
  const count = { detail, members, available, needed };
  if (!hasQuorum) return { ...count, tone: 'fault', title: 'No quorum' };
  if (!hosts.some(({ tone }) => tone === 'leader'))
    return { ...count, tone: 'electing', title: 'Electing a leader' };
  return { ...count, tone: 'healthy', title: 'Has quorum' };
}

export function linkTarget(a: string, b: string): Target {
  // The inspector and traces call the workstation's client kubectl, whichever program it is.
  const from = { host: a, name: a === WORKSTATION ? 'kubectl' : 'etcd' } as const;
  return { type: 'connection', from, to: { host: b, name: 'etcd' } };
}

/** The host that a target is on, if it's on just one. */
export function hostOf(target: Target | undefined): string | undefined {
  return target && 'host' in target ? target.host : undefined;
}

/** Whether a list of subjects, such as a step's `highlight`, names a host or its etcd member. */
export function isHighlighted(highlight: readonly string[], host: string): boolean {
  const names = host === WORKSTATION ? [host, 'kubectl'] : [host, 'etcd', `${host}/etcd`];
  return names.some((name) => highlight.includes(name));
}

/** The ring in words, for screen readers. */
export function summarize(scene: Scene): string {
  const members = scene.machines
    .filter(({ role }) => role === 'etcd')
    .map((machine) => viewHost(scene, machine));
  const { title, detail } = viewQuorum(scene, members);
  return `${title}. ${detail}: ${members.map(describeHost).join('; ')}.`;
}
