import type { Entry, ProposedEntry } from './entry.ts';
import type { Id } from './id.ts';
import type { Snapshot } from './log.ts';

/**
 * Raft messages, named as upstream (etcd raft/raftpb `MessageType`).
 *
 * `term` is the sender's term, with two exceptions. A MsgPreVote, and a MsgPreVoteResp that grants
 * it, carry the term that the candidate *would* campaign in. Local and forwarded messages (MsgHup,
 * MsgBeat, MsgCheckQuorum, MsgProp, MsgReadIndex, MsgTransferLeader, MsgUnreachable, MsgSnapStatus)
 * carry term 0, which is valid in any term.
 *
 * Upstream uses one struct for all types; here each type has its own fields. A vote's `force`
 * replaces the "CampaignTransfer" context, MsgTransferLeader has a `transferee` instead of reusing
 * `from`, and a read's context is a field rather than an entry.
 */
export type Message =
  | Envelope<'MsgHup'>
  | Envelope<'MsgBeat'>
  | Envelope<'MsgCheckQuorum'>
  | (Envelope<'MsgProp'> & { readonly entries: readonly ProposedEntry[] })
  | (Envelope<'MsgApp'> & {
      /** The index just before `entries`. The follower must already have that entry. */
      readonly index: number;
      readonly logTerm: number;
      readonly entries: readonly Entry[];
      readonly commit: number;
    })
  | (Envelope<'MsgAppResp'> & {
      /** If accepted, the highest matching index. If rejected, the MsgApp's `index`. */
      readonly index: number;
      readonly reject: boolean;
      /** If rejected, where the logs may match. `logTerm` is the follower's term there. */
      readonly rejectHint: number;
      readonly logTerm: number;
    })
  | (Envelope<'MsgSnap'> & { readonly snapshot: Snapshot })
  | (Envelope<'MsgVote' | 'MsgPreVote'> & {
      readonly index: number;
      readonly logTerm: number;
      /** Set for a leadership transfer, which overrides the leader's lease. */
      readonly force: boolean;
    })
  | (Envelope<'MsgVoteResp' | 'MsgPreVoteResp'> & { readonly reject: boolean })
  | (Envelope<'MsgHeartbeat'> & { readonly commit: number; readonly context: string })
  | (Envelope<'MsgHeartbeatResp'> & { readonly context: string })
  | (Envelope<'MsgReadIndex'> & { readonly context: string })
  | (Envelope<'MsgReadIndexResp'> & { readonly index: number; readonly context: string })
  | (Envelope<'MsgTransferLeader'> & { readonly transferee: Id })
  | Envelope<'MsgTimeoutNow'>
  | Envelope<'MsgUnreachable'>
  | (Envelope<'MsgSnapStatus'> & { readonly reject: boolean });

interface Envelope<Type extends string> {
  readonly type: Type;
  readonly from: Id;
  readonly to: Id;
  readonly term: number;
}

export type MessageType = Message['type'];

export type MessageOf<Type extends MessageType> = Message & { readonly type: Type };

/**
 * Whether this is a response to a leader or candidate. Responses from non-members are ignored.
 *
 * @see etcd raft/util.go `IsResponseMsg`
 */
export function isResponse(type: MessageType): boolean {
  return (
    type === 'MsgAppResp' ||
    type === 'MsgVoteResp' ||
    type === 'MsgPreVoteResp' ||
    type === 'MsgHeartbeatResp' ||
    type === 'MsgUnreachable'
  );
}
