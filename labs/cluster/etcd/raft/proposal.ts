import { formatConfiguration } from './configuration.ts';
import type { Core } from './core.ts';
import type { ProposedEntry } from './entry.ts';
import { NONE } from './id.ts';
import { appendEntries, bcastAppend } from './replicate.ts';

/**
 * What happened to a proposal right away. No outcome guarantees a commit: an entry is committed
 * only when it appears in a Ready's `committedEntries`. `dropped` is upstream's ErrProposalDropped,
 * and `reason` is its log message.
 */
export type Proposal =
  | { readonly outcome: 'appended' | 'forwarded' }
  | { readonly outcome: 'dropped'; readonly reason: string };

const APPENDED: Proposal = { outcome: 'appended' };
const FORWARDED: Proposal = { outcome: 'forwarded' };

/**
 * A leader appends and replicates the proposal, and a follower forwards it to the leader.
 *
 * @see etcd raft/raft.go, MsgProp in `stepLeader`, `stepFollower` and `stepCandidate`
 */
export function handleProposal(core: Core, entries: readonly ProposedEntry[]): Proposal {
  const { id: from, term, lead, leadTransferee } = core;
  if (core.role !== 'leader') {
    if (lead === NONE) return drop(core, 'info', `no leader at term ${term}; dropping proposal`);
    core.send({ type: 'MsgProp', from, to: lead, term: 0, entries });
    return FORWARDED;
  }
  if (!core.progress.has(from)) return { outcome: 'dropped', reason: 'removed from the cluster' };
  if (leadTransferee !== NONE) {
    const what = `[term ${term}] transfer leadership to ${leadTransferee} is in progress`;
    return drop(core, 'debug', `${what}; dropping proposal`);
  }
  appendEntries(core, checkConfChanges(core, entries));
  bcastAppend(core);
  return APPENDED;
}

/**
 * Allows one pending configuration change at a time. Any other is replaced by an empty entry.
 *
 * @see Raft thesis §4.1; etcd raft/raft.go `stepLeader`, MsgProp
 */
function checkConfChanges(core: Core, entries: readonly ProposedEntry[]): readonly ProposedEntry[] {
  return entries.map((entry, place) => {
    if (entry.kind !== 'EntryConfChange') return entry;
    const { id, raftLog, pendingConfIndex, configuration, logger } = core;
    if (pendingConfIndex <= raftLog.applied) {
      core.pendingConfIndex = raftLog.lastIndex + place + 1;
      return entry;
    }
    logger?.(
      'info',
      `${id} ignoring conf change ${entry.data} at config ${formatConfiguration(configuration)}: ` +
        `possible unapplied conf change at index ${pendingConfIndex} ` +
        `(applied to ${raftLog.applied})`,
    );
    return { kind: 'EntryNormal', data: '' };
  });
}

function drop(core: Core, level: 'debug' | 'info', reason: string): Proposal {
  core.logger?.(level, `${core.id} ${reason}`);
  return { outcome: 'dropped', reason };
}
