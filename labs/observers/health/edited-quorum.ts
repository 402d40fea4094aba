/*
 * What only an edited quorum rule can do to etcd. Quorums that don't overlap allow two leaders, and
 * each commits entries of its own. Raft never takes back a committed entry, so afterwards a member
 * from the losing side can't append any more of the leader's log.
 */
import type { EtcdView } from '../../cluster/etcd/index.ts';
import type { Obstacle } from '../account/obstacle-shape.ts';
import type { Member } from './etcd.ts';
import type { ServiceHealth } from './health-shape.ts';
import { down } from './outcome.ts';

/** Requests may go either way. */
export function unsettled(obstacle: Obstacle, { process }: Member): ServiceHealth {
  return { level: 'partial', obstacle, subject: `${process.host.name}/etcd` };
}

/**
 * @param followers The voters that follow the leader, with the leader itself.
 * @returns Undefined if the logs that this member's requests depend on agree.
 */
export function checkLogs(
  member: Member,
  leader: Member,
  followers: readonly Member[],
): ServiceHealth | undefined {
  const obstacleOf = ({ process }: Member): Obstacle => ({
    kind: 'diverged',
    host: process.host.name,
  });
  if (hasDiverged(member.view, leader.view)) {
    // It answers reads from its own data until the leader has committed more than it has.
    if (leader.view.commitIndex <= member.view.appliedIndex) {
      return unsettled(obstacleOf(member), member);
    }
    return down(obstacleOf(member), `${member.process.host.name}/etcd`);
  }

  const diverged = followers.filter(({ view }) => hasDiverged(view, leader.view));
  // They still answer heartbeats, which is enough for a read. And they acknowledge everything up to
  // their own commit index, which stalls the leader's commits if that's past the end of its log.
  const isShort = followers.length - diverged.length < leader.view.needed();
  const culprit = diverged.find(({ view }) => isShort || view.commitIndex > leader.view.lastIndex);
  if (culprit) return unsettled(obstacleOf(culprit), culprit);

  // The leader remembers such an acknowledgement after that member is cut off or stopped.
  const { lastIndex, matchOf, members } = leader.view;
  const absent = members().find(({ ID }) => matchOf(ID) > lastIndex);
  return absent && unsettled({ kind: 'diverged', host: absent.name }, leader);
}

export function hasDiverged({ commitIndex, termAt }: EtcdView, leader: EtcdView): boolean {
  if (commitIndex > leader.lastIndex) return true;
  const term = leader.termAt(commitIndex);
  return term !== undefined && term !== termAt(commitIndex);
}
