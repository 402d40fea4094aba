import type {
  AlarmRequest,
  CompactionRequest,
  DeleteRangeRequest,
  LeaseGrantRequest,
  LeaseRevokeRequest,
  PutRequest,
  TxnRequest,
} from '../../client/etcd/index.ts';
import type { AuthInfo, AuthRequest } from '../auth/index.ts';
import type { ConfChange } from '../membership/conf-change.ts';

/**
 * The payload of a Raft log entry, stored as JSON.
 *
 * @see etcd api/etcdserverpb/raft_internal.proto `InternalRaftRequest`
 */
export type InternalRequest =
  | { readonly put: PutRequest }
  | { readonly delete_range: DeleteRangeRequest }
  | { readonly txn: TxnRequest }
  | { readonly compaction: CompactionRequest }
  | { readonly lease_grant: LeaseGrantRequest }
  | { readonly lease_revoke: LeaseRevokeRequest }
  | { readonly alarm: AlarmRequest }
  | { readonly authenticate: Authenticate }
  | AuthRequest
  | {
      readonly publish: {
        readonly ID: string;
        readonly name: string;
        readonly clientURLs: readonly string[];
      };
    }
  | { readonly cluster_version: string };

/** A login whose password has been verified. `simpleToken` is the prefix of the new token. */
export interface Authenticate {
  readonly name: string;
  readonly simpleToken: string;
}

/** A request, the ID its proposer waits on, and the authenticated user who sent it. */
export interface Proposal {
  readonly id: string;
  readonly request: InternalRequest;
  readonly who?: AuthInfo | undefined;
}

/** A configuration change. It has no ID if it was written directly to the log, as at bootstrap. */
export interface ConfProposal {
  readonly id?: string;
  readonly change: ConfChange;
}
