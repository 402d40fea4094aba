import { hup } from './campaign.ts';
import type { Core } from './core.ts';
import type { Entry } from './entry.ts';
import { NONE } from './id.ts';
import type { Message, MessageOf } from './message.ts';
import { maybeRestore } from './snapshot.ts';

/**
 * Handles a current-term message as a follower. Appends, heartbeats and snapshots from the leader
 * reset the election timer.
 *
 * @see etcd raft/raft.go `stepFollower`
 */
export function stepFollower(core: Core, message: Message): void {
  switch (message.type) {
    case 'MsgApp':
      recordLeaderContact(core, message);
      handleAppend(core, message);
      break;
    case 'MsgHeartbeat':
      recordLeaderContact(core, message);
      handleHeartbeat(core, message);
      break;
    case 'MsgSnap':
      recordLeaderContact(core, message);
      handleSnapshot(core, message);
      break;
    case 'MsgTimeoutNow':
      core.logger?.(
        'info',
        `${core.id} [term ${core.term}] received MsgTimeoutNow from ${message.from} ` +
          'and starts an election to get leadership.',
      );
      hup(core, 'campaignTransfer');
      break;
    case 'MsgTransferLeader':
      forwardToLeader(core, message, 'leader transfer msg');
      break;
    case 'MsgReadIndex':
      forwardToLeader(core, message, 'index reading msg');
      break;
    case 'MsgReadIndexResp':
      core.readStates.push({ index: message.index, context: message.context });
      break;
    default:
    // Ignore other messages: they are late responses from when this member was leader or candidate.
  }
}

/**
 * Appends the leader's entries if the preceding entry matches ours. Otherwise rejects them with a
 * hint at where the logs may match.
 *
 * @see paper §5.3; etcd raft/raft.go `handleAppendEntries`, raft/log.go `maybeAppend`
 */
export function handleAppend(core: Core, message: MessageOf<'MsgApp'>): void {
  const { raftLog } = core;
  if (message.index < raftLog.committed) {
    acceptAppend(core, message, raftLog.committed);
  } else if (raftLog.term(message.index) === message.logTerm) {
    const lastNew = message.index + message.entries.length;
    maybeAppend(core, message.entries);
    // Don't commit past this message's entries: later ones in our log may be from an old leader.
    const commitsEarly = core.bugs.has('apply-before-commit');
    raftLog.commitTo(commitsEarly ? lastNew : Math.min(message.commit, lastNew));
    acceptAppend(core, message, lastNew);
  } else {
    rejectAppend(core, message);
  }
}

/** Advances the commit index and echoes the heartbeat's context, which confirms pending reads. */
export function handleHeartbeat(core: Core, message: MessageOf<'MsgHeartbeat'>): void {
  core.raftLog.commitTo(message.commit);
  const { id: from, term } = core;
  const { from: to, context } = message;
  core.send({ type: 'MsgHeartbeatResp', from, to, term, context });
}

/** Restores the snapshot if it is ahead of our log, and reports our position either way. */
export function handleSnapshot(core: Core, message: MessageOf<'MsgSnap'>): void {
  const { index, term } = message.snapshot;
  const isRestored = maybeRestore(core, message.snapshot);
  core.logger?.(
    'info',
    `${core.id} [commit: ${core.raftLog.committed}] ${isRestored ? 'restored' : 'ignored'} ` +
      `snapshot [index: ${index}, term: ${term}]`,
  );
  acceptAppend(core, message, isRestored ? core.raftLog.lastIndex : core.raftLog.committed);
}

function recordLeaderContact(core: Core, message: Message): void {
  core.electionElapsed = 0;
  core.lead = message.from;
}

function forwardToLeader(
  core: Core,
  message: MessageOf<'MsgTransferLeader'> | MessageOf<'MsgReadIndex'>,
  what: string,
): void {
  if (core.lead === NONE) {
    core.logger?.('info', `${core.id} no leader at term ${core.term}; dropping ${what}`);
    return;
  }
  core.send({ ...message, to: core.lead });
}

/** Appends from the first missing or conflicting entry, leaving matching entries in place. */
function maybeAppend(core: Core, entries: readonly Entry[]): void {
  const { raftLog } = core;
  const conflict = raftLog.findConflict(entries);
  if (conflict === undefined) return;
  if (conflict.index <= raftLog.lastIndex) {
    core.logger?.(
      'info',
      `found conflict at index ${conflict.index} [existing term: ` +
        `${raftLog.termOrZero(conflict.index)}, conflicting term: ${conflict.term}]`,
    );
  }
  raftLog.append(entries.slice(entries.indexOf(conflict)));
}

function acceptAppend(core: Core, message: Message, index: number): void {
  const { id: from, term } = core;
  const to = message.from;
  core.send({
    type: 'MsgAppResp',
    from,
    to,
    term,
    index,
    reject: false,
    rejectHint: 0,
    logTerm: 0,
  });
}

/**
 * Rejects a MsgApp, with a hint at the last index where the two logs may match. The hint skips our
 * entries whose term is higher than the message's `logTerm`, because the leader can't have them.
 * The leader skips entries in the same way (leader.ts).
 */
function rejectAppend(core: Core, message: MessageOf<'MsgApp'>): void {
  const { id: from, term, raftLog } = core;
  const { from: to, index } = message;
  core.logger?.(
    'debug',
    `${from} [logterm: ${raftLog.termOrZero(index)}, index: ${index}] rejected MsgApp ` +
      `[logterm: ${message.logTerm}, index: ${index}] from ${to}`,
  );
  const rejectHint = raftLog.findConflictByTerm(index, message.logTerm);
  const logTerm = raftLog.termOrZero(rejectHint);
  core.send({ type: 'MsgAppResp', from, to, term, index, reject: true, rejectHint, logTerm });
}
