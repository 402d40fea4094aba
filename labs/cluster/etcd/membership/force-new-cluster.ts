import type { Task } from '../../kernel/index.ts';
import { changedMemberId, type ConfChange } from './conf-change.ts';
import type { EtcdLog } from '../log.ts';
import { compareIds, peersOf, type Entry } from '../raft/index.ts';
import type { ConfProposal } from '../apply/requests.ts';
import type { RecoveredState, Storage } from '../storage/storage.ts';

/**
 * Implements `--force-new-cluster`, for recovering from permanent quorum loss. Drops uncommitted
 * entries and appends entries that remove every other member.
 *
 * @returns The new state, or a disk error.
 * @see etcd server/etcdserver/raft.go `restartAsStandaloneNode`
 */
export function* forceNewCluster(
  storage: Storage,
  recovered: RecoveredState,
  log: EtcdLog,
): Task<RecoveredState | string> {
  const { memberId, clusterId, hardState } = recovered;
  const kept = recovered.entries.filter(({ index }) => index <= hardState.commit);
  const dropped = recovered.entries.length - kept.length;
  if (dropped > 0) {
    log.info('etcdserver/raft.go:598', 'discarding uncommitted WAL entries', {
      'entry-index': hardState.commit + 1,
      'commit-index-from-wal': hardState.commit,
      'number-of-discarded-entries': dropped,
    });
  }
  const forced = standaloneChanges(memberId, idsIn(recovered, kept)).map((change, at): Entry => {
    const index = hardState.commit + 1 + at;
    return { term: hardState.term, index, kind: 'EntryConfChange', data: format({ change }) };
  });
  const commit = hardState.commit + forced.length;
  const state = { ...hardState, commit };
  const error = storage.append({ entries: forced, hardState: state }) ?? (yield* storage.sync());
  if (error) return error;
  log.info('etcdserver/raft.go:628', 'forcing restart member', {
    'cluster-id': clusterId,
    'local-member-id': memberId,
    'wal-commit-index': hardState.commit,
    'commit-index': commit,
  });
  return { ...recovered, hardState: state, entries: [...kept, ...forced] };
}

/** The member IDs as of the end of the log. See etcd's `getIDs`. */
function idsIn({ snapshot }: RecoveredState, entries: readonly Entry[]): readonly string[] {
  const ids = new Set(snapshot && peersOf(snapshot.configuration));
  for (const { kind, data } of entries) {
    if (kind !== 'EntryConfChange') continue;
    const { change } = JSON.parse(data) as ConfProposal;
    if (change.type === 'ConfChangeRemoveNode') ids.delete(change.ID);
    else if (change.type !== 'ConfChangeUpdateNode') ids.add(changedMemberId(change));
  }
  return [...ids].sort(compareIds);
}

/**
 * Returns the changes that remove every member except `self`. If `self` isn't in `ids`, it is added
 * first, so that the cluster always has a voter. See etcd's `createConfigChangeEnts`.
 */
function standaloneChanges(self: string, ids: readonly string[]): ConfChange[] {
  const changes: ConfChange[] = [];
  if (!ids.includes(self)) {
    const peerURLs = ['http://localhost:2380'];
    const member = { ID: self, name: '', peerURLs, isLearner: false };
    changes.push({ type: 'ConfChangeAddNode', member });
  }
  for (const ID of ids) if (ID !== self) changes.push({ type: 'ConfChangeRemoveNode', ID });
  return changes;
}

function format(proposal: ConfProposal): string {
  return JSON.stringify(proposal);
}
