import { becomeFollower } from './become.ts';
import type { Core } from './core.ts';
import { NONE } from './id.ts';
import type { Message } from './message.ts';
import { isLeaseHeld, rejectStalePreVote } from './vote.ts';

/*
 * Terms are Raft's logical clock (paper, §5.1): a member adopts any higher term and rejects
 * messages from lower ones. See the first half of `Step` in etcd raft/raft.go.
 */

/** Compares a message's term with ours. Returns whether to go on processing the message. */
export function checkTerm(core: Core, message: Message): boolean {
  if (message.term === 0 || message.term === core.term) return true;
  if (message.term > core.term) return handleHigherTerm(core, message);
  handleLowerTerm(core, message);
  return false;
}

function handleHigherTerm(core: Core, message: Message): boolean {
  const { type, from, term } = message;
  if ((type === 'MsgVote' || type === 'MsgPreVote') && isLeaseHeld(core, message)) return false;
  // Keep our term. A pre-vote request or grant carries the next term, which hasn't started yet.
  if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !message.reject)) return true;
  core.logger?.(
    'info',
    `${core.id} [term: ${core.term}] received a ${type} message with higher term ` +
      `from ${from} [term: ${term}]`,
  );
  const isFromLeader = type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap';
  becomeFollower(core, term, isFromLeader ? from : NONE);
  return true;
}

/**
 * Handles a message from an older term. A leader or pre-candidate gets a reply that tells it our
 * term, and any other message is dropped.
 *
 * The reply matters for an old leader. Its followers ignore vote requests while they hear from it,
 * so it might never learn of the newer term otherwise.
 */
function handleLowerTerm(core: Core, message: Message): void {
  const { id: from, term } = core;
  const { type, from: to } = message;
  if (type === 'MsgHeartbeat' || type === 'MsgApp') {
    const nothing = { index: 0, reject: false, rejectHint: 0, logTerm: 0 };
    core.send({ type: 'MsgAppResp', from, to, term, ...nothing });
  } else if (type === 'MsgPreVote') {
    rejectStalePreVote(core, message);
  } else {
    core.logger?.(
      'info',
      `${from} [term: ${term}] ignored a ${type} message with lower term ` +
        `from ${to} [term: ${message.term}]`,
    );
  }
}
