import type { Core } from './core.ts';
import { formatId, NONE } from './id.ts';
import type { MessageOf } from './message.ts';

type VoteRequest = MessageOf<'MsgVote' | 'MsgPreVote'>;

/*
 * Handling vote requests, which is the same in every role (paper, §5.2 and §5.4.1; thesis §4.2.3
 * and §9.6).
 */

/**
 * Whether this member has heard from a leader within the election timeout. If so, it ignores the
 * vote request and its term, so that one partitioned member can't depose a healthy leader. A
 * leadership transfer (`force`) is exempt.
 *
 * @see Raft thesis §4.2.3; etcd raft/raft.go `Step`, "lease is not expired"
 */
export function isLeaseHeld(core: Core, request: VoteRequest): boolean {
  if (core.bugs.has('no-pre-vote-check')) return false;
  const inLease = core.lead !== NONE && core.electionElapsed < core.electionTicks;
  if (request.force || !inLease) return false;
  const remaining = core.electionTicks - core.electionElapsed;
  const lease = `lease is not expired (remaining ticks: ${remaining})`;
  core.logger?.('info', `${formatVerdict(core, 'ignored', request)}: ${lease}`);
  return true;
}

/** Grants or rejects a vote. A pre-vote isn't binding, so it isn't recorded. */
export function handleVote(core: Core, request: VoteRequest): void {
  const { id: from } = core;
  const to = request.from;
  const type = request.type === 'MsgVote' ? 'MsgVoteResp' : 'MsgPreVoteResp';
  if (!canVote(core, request) || !isLogUpToDate(core, request)) {
    core.logger?.('info', formatVerdict(core, 'rejected', request));
    core.send({ type, from, to, term: core.term, reject: true });
    return;
  }
  core.logger?.('info', formatVerdict(core, 'cast', request));
  // Reply with the request's term, not ours. In a pre-vote ours is lower, and the sender would
  // discard the reply as stale.
  core.send({ type, from, to, term: request.term, reject: false });
  if (request.type === 'MsgVote') {
    core.electionElapsed = 0;
    core.vote = to;
  }
}

/** Rejects a pre-vote from an older term, so that the sender learns the current one. */
export function rejectStalePreVote(core: Core, request: VoteRequest): void {
  core.logger?.('info', formatVerdict(core, 'rejected', request));
  const { id: from, term } = core;
  core.send({ type: 'MsgPreVoteResp', from, to: request.from, term, reject: true });
}

/** One vote per term. The same candidate may ask again, since the first response can be lost. */
function canVote(core: Core, request: VoteRequest): boolean {
  if (core.bugs.has('vote-twice')) return true;
  if (request.type === 'MsgPreVote' && request.term > core.term) return true;
  return core.vote === request.from || (core.vote === NONE && core.lead === NONE);
}

function isLogUpToDate(core: Core, request: VoteRequest): boolean {
  if (core.bugs.has('no-pre-vote-check') && request.type === 'MsgPreVote') return true;
  return core.raftLog.isUpToDate(request.logTerm, request.index);
}

/** Formats etcd's log line for a vote: "cast … for", "rejected … from" or "ignored … from". */
function formatVerdict(
  core: Core,
  verdict: 'cast' | 'rejected' | 'ignored',
  request: VoteRequest,
): string {
  const { lastTerm, lastIndex } = core.raftLog;
  const ours = `[logterm: ${lastTerm}, index: ${lastIndex}, vote: ${formatId(core.vote)}]`;
  const theirs = `[logterm: ${request.logTerm}, index: ${request.index}]`;
  const preposition = verdict === 'cast' ? 'for' : 'from';
  return (
    `${core.id} ${ours} ${verdict} ${request.type} ${preposition} ${request.from} ${theirs} ` +
    `at term ${core.term}`
  );
}
