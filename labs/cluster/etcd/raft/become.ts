import type { Core } from './core.ts';
import { NONE } from './id.ts';
import type { Id } from './id.ts';
import { appendEntries } from './replicate.ts';

/*
 * The four role transitions (paper, figure 4, plus the pre-candidate from thesis §9.6):
 *
 *     follower ⇨ pre-candidate ⇨ candidate ⇨ leader
 *         ⇧───────────┴─────────────┴──────────┘   a higher term, a lost vote, a lost quorum
 *
 * These functions only update state and log the same line as etcd. Callers send any messages.
 */

/** Pass NONE as `lead` if the leader is unknown. The vote is kept if the term doesn't change. */
export function becomeFollower(core: Core, term: number, lead: Id): void {
  core.reset(term);
  core.role = 'follower';
  core.lead = lead;
  core.logger?.('info', `${core.id} became follower at term ${core.term}`);
}

/** Starts a pre-vote. The term and vote don't change, so a failed pre-vote has no side effects. */
export function becomePreCandidate(core: Core): void {
  core.votes.clear();
  core.role = 'pre-candidate';
  core.lead = NONE;
  core.logger?.('info', `${core.id} became pre-candidate at term ${core.term}`);
}

/** Starts a new term and votes for itself. */
export function becomeCandidate(core: Core): void {
  core.reset(core.term + 1);
  core.role = 'candidate';
  core.vote = core.id;
  core.logger?.('info', `${core.id} became candidate at term ${core.term}`);
}

/**
 * Becomes the leader and appends an empty entry. Entries from earlier terms can only be committed
 * along with an entry from the leader's own term. Without the empty entry, they would stay
 * uncommitted until the next client write (paper, §5.4.2, §8).
 */
export function becomeLeader(core: Core): void {
  core.reset(core.term);
  core.role = 'leader';
  core.lead = core.id;
  const own = core.progress.get(core.id);
  if (own !== undefined) {
    own.becomeReplicate();
    own.recentActive = true;
  }
  // An earlier leader may have left an unapplied configuration change anywhere in the log, so
  // accept no new one until the whole log has been applied.
  core.pendingConfIndex = core.raftLog.lastIndex;
  appendEntries(core, [{ kind: 'EntryNormal', data: '' }]);
  core.logger?.('info', `${core.id} became leader at term ${core.term}`);
}
