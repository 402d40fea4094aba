import { LAN, SECOND, type Link, type Process } from '../../../labs/cluster/kernel/index.ts';
import type { Machine } from '../../../labs/cluster/machine/index.ts';
import { DISK_SYNC_US, type SimulatedCluster } from '../cluster.ts';
import type { Checker, Finding } from './checker.ts';

/** How long a leader and its majority must have been healthy before the invariant applies. */
const HEALTHY_US = 3 * SECOND;

/** A period in which a healthy leader has a healthy majority following it. */
interface Leadership {
  readonly leader: Machine;
  readonly process: Process;
  readonly term: number;
  readonly followers: readonly { readonly machine: Machine; readonly process: Process }[];
  readonly sinceUs: number;
  /** A member had already seen a higher term, so this leader will have to step down. */
  readonly hasNewerTerm: boolean;
}

/**
 * Checks that a healthy leader isn't deposed. While the leader and a majority have healthy
 * processes, links and disks, no rejoining member may force a new term. Pre-vote and the leader
 * lease guarantee this (Raft thesis §9.6, §6.2).
 */
export function checkHealthyLeader(): Checker {
  const newestTerm = new Map<Machine, number>();
  let leadership: Leadership | undefined;
  return {
    look(cluster) {
      const before = leadership;
      const newest = Math.max(0, ...newestTerm.values());
      leadership = observe(cluster, before, newest);
      for (const machine of cluster.members) {
        const term = cluster.viewOf(machine)?.term ?? 0;
        if (term > (newestTerm.get(machine) ?? 0)) newestTerm.set(machine, term);
      }
      if (before === undefined || cluster.isReconfiguring) return undefined;
      return check(cluster, before);
    },
  };
}

function check(cluster: SimulatedCluster, leadership: Leadership): Finding | undefined {
  const { leader, process, term, followers, sinceUs, hasNewerTerm } = leadership;
  if (hasNewerTerm || cluster.nowUs - sinceUs < HEALTHY_US) return undefined;
  if (!isHealthy(cluster, leader, process)) return undefined;
  if (!followers.every((follower) => isReachableFollower(cluster, leader, follower)))
    return undefined;
  const view = cluster.viewOf(leader);
  if (view === undefined || (view.role === 'leader' && view.term === term)) return undefined;
  const who = followers.map(({ machine }) => machine.name).join(' and ');
  const well = ((cluster.nowUs - sinceUs) / SECOND).toFixed(1);
  const what =
    `${leader.name} led in term ${term}, healthy and connected to ${who} for ${well} s, ` +
    `and is ${view.role}@${view.term} now`;
  return { rule: 'a healthy leader is not deposed', what };
}

/** Returns the current `Leadership`, which continues `before` if leader and term are unchanged. */
function observe(
  cluster: SimulatedCluster,
  before: Leadership | undefined,
  newestTerm: number,
): Leadership | undefined {
  // The invariant doesn't apply during a membership change, when the majority is changing.
  if (cluster.isReconfiguring) return undefined;
  const leader = cluster.leader();
  const process = leader && cluster.processOf(leader);
  const view = leader && cluster.viewOf(leader);
  if (!leader || !process || !view || !isHealthy(cluster, leader, process)) return undefined;
  const { term, memberId } = view;
  const followers = cluster.members.flatMap((machine) => {
    const running = cluster.processOf(machine);
    const its = cluster.viewOf(machine);
    if (machine === leader || !running || its?.leaderId !== memberId || its.term !== term)
      return [];
    const follower = { machine, process: running };
    return isReachableFollower(cluster, leader, follower) ? [follower] : [];
  });
  const isSame = before?.process === process && before.term === term;
  // The period continues only while the original followers still form a majority.
  const kept = isSame ? followers.filter((one) => isIn(before.followers, one.process)) : [];
  const needed = Math.floor(cluster.members.length / 2);
  if (isSame && kept.length >= needed) return { ...before, followers: kept };
  if (followers.length < needed) return undefined;
  const sinceUs = cluster.nowUs;
  return { leader, process, term, followers, sinceUs, hasNewerTerm: newestTerm > term };
}

function isIn(followers: Leadership['followers'], process: Process): boolean {
  return followers.some((follower) => follower.process === process);
}

function isHealthy(cluster: SimulatedCluster, machine: Machine, process: Process): boolean {
  const isUndisturbed = process.state === 'running' && !cluster.leaving.has(process);
  return isUndisturbed && machine.disk.syncUs <= DISK_SYNC_US;
}

function isReachableFollower(
  cluster: SimulatedCluster,
  leader: Machine,
  { machine, process }: Leadership['followers'][number],
): boolean {
  const { network } = cluster.kernel;
  const links = [network.link(leader, machine), network.link(machine, leader)];
  return isHealthy(cluster, machine, process) && links.every(isHealthyLink);
}

function isHealthyLink({ isCut, loss, latencyUs }: Link): boolean {
  return !isCut && loss === 0 && latencyUs <= LAN.latencyUs;
}
