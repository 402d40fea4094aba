import type { EtcdView } from '../../cluster/etcd/index.ts';
import type { Kernel, Process } from '../../cluster/kernel/index.ts';
import { baseName } from '../../cluster/machine/index.ts';
import type { ObservedHost } from './hosts.ts';
import { arePeersLinked } from './peer-links.ts';
import type { EtcdState } from './state-shape.ts';

interface Member {
  readonly process: Process;
  readonly view: EtcdView;
  readonly voters: readonly string[];
}

/** Works out etcd's quorum, and which member's store holds the current API objects. */
export class EtcdObserver {
  readonly #hosts: readonly ObservedHost[];
  readonly #processes = new Map<ObservedHost, Process>();
  /** The last member on each host, whether or not it still runs. */
  readonly #members = new Map<ObservedHost, Member>();
  /**
   * The member that API objects are read from. It's kept after it exits, as it has the latest data.
   */
  #source: Process | undefined;

  constructor(kernel: Kernel, hosts: readonly ObservedHost[]) {
    this.#hosts = hosts.filter(({ components }) => components.includes('etcd'));
    kernel.trace.observe(({ kind, what }) => {
      // Once no member has a leader, it's too late to choose the source.
      if (kind === 'role') this.update();
      if (kind !== 'spawn' && kind !== 'exit') return;
      if (['etcd', 'kubeadm'].includes(baseName(what))) this.update();
    });
  }

  get source(): EtcdView | undefined {
    return this.#source?.readView() as EtcdView | undefined;
  }

  update(): EtcdState {
    const members = this.#readMembers();
    if (members.length === 0 && !this.#hosts.some(hasMember)) this.#source = undefined;
    const running = members.filter(({ process }) => process.state === 'running');
    this.#chooseSource(members, running);
    // A new cluster has no source until its first election, so use any running member's voter list.
    const source = this.source ?? running[0]?.view;
    const voters = source ? votersOf(source) : [];
    const own = running.filter(
      ({ view }) => view.clusterId === source?.clusterId && voters.includes(view.memberId),
    );
    const available = Math.max(0, ...own.map((member) => countReachable(member, own)));
    const needed = source?.needed() ?? 1;
    return { members: voters.length, available, needed, hasQuorum: available >= needed };
  }

  /** Why a host's member isn't part of the cluster, if it isn't. */
  exclusionOf(host: ObservedHost): 'other cluster' | 'removed' | undefined {
    const member = this.#members.get(host);
    const { source } = this;
    if (!member || !source) return undefined;
    const { process, view, voters } = member;
    const isAlive = process.state !== 'exited';
    if (view.clusterId !== source.clusterId) return isAlive ? 'other cluster' : undefined;
    if (!source.members().some(({ ID }) => ID === view.memberId)) return 'removed';
    // Members that were each restored with the default flags all get the same IDs.
    const isTwin = view.memberId === source.memberId && process.host !== this.#source?.host;
    if (isAlive && isTwin && this.#source?.state === 'running') return 'other cluster';
    // --force-new-cluster keeps the cluster ID but drops every other member.
    const leadsAlone = view.role === 'leader' && voters.length === 1 && votersOf(source).length > 1;
    return isAlive && leadsAlone ? 'other cluster' : undefined;
  }

  /** Whether the member that last ran on this host is still a voter in the running cluster. */
  expects(host: ObservedHost): boolean {
    const member = this.#members.get(host);
    const source = this.#source?.state === 'running' && this.source;
    return member && source ? votersOf(source).includes(member.view.memberId) : false;
  }

  /**
   * Reads every member, including one that has just exited and may be alone in having the last
   * writes.
   */
  #readMembers(): Member[] {
    return this.#hosts.flatMap((host) => {
      const live = host.process('etcd');
      const process = live ?? this.#processes.get(host);
      if (live) this.#processes.set(host, live);
      else this.#processes.delete(host);
      const view = process?.readView() as EtcdView | undefined;
      if (!process || !view) return [];
      const member = { process, view, voters: votersOf(view) };
      this.#members.set(host, member);
      return member;
    });
  }

  /**
   * Chooses the member to read API objects from: the one with the highest revision in the largest
   * cluster. Members without a leader are skipped, since they may be out of date or still replaying
   * their log.
   */
  #chooseSource(members: readonly Member[], running: readonly Member[]): void {
    const [best] = members
      .filter(({ process, view }) => view.leaderId !== '' && process.state !== 'stopped')
      .map((member) => ({ ...member, size: running.filter((one) => arePeers(member, one)).length }))
      .sort((a, b) => b.size - a.size || (arePeers(a, b) ? b.view.revision - a.view.revision : 0));
    if (best) this.#source = best.process;
  }
}

/** Whether etcd has run on the host since the host was last reset. */
function hasMember(host: ObservedHost): boolean {
  return host.hasRun('etcd');
}

function votersOf(view: EtcdView): string[] {
  return view.members().flatMap(({ ID, isLearner }) => (isLearner ? [] : ID));
}

function arePeers(a: Member, b: Member): boolean {
  return (
    a.view.clusterId === b.view.clusterId &&
    a.voters.includes(b.view.memberId) &&
    b.voters.includes(a.view.memberId)
  );
}

/** Counts the members that `member` can exchange Raft messages with, including itself. */
function countReachable(member: Member, others: readonly Member[]): number {
  return others.filter(
    (other) => arePeers(member, other) && arePeersLinked(member.process.host, other.process.host),
  ).length;
}
