import type { Entry } from './entry.ts';
import type { Id } from './id.ts';
import type { Snapshot } from './log.ts';
import type { Message } from './message.ts';
import type { Role } from './core.ts';

/** The state that must survive a crash, in addition to the log. */
export interface HardState {
  readonly term: number;
  readonly vote: Id;
  readonly commit: number;
}

/** Volatile state that doesn't need to be persisted. */
export interface SoftState {
  readonly lead: Id;
  readonly role: Role;
}

/** A confirmed read request. Serve it once `index` has been applied. */
export interface ReadState {
  readonly index: number;
  readonly context: string;
}

/**
 * The work that has accumulated since the last Ready. The caller must handle it in this order:
 *
 * 1. **Persist** `snapshot`, then `entries` and `hardState`, and sync if `mustSync` is set.
 *    The entries overwrite everything stored from their first index onwards.
 * 2. **Send** `messages`, in order. If `persistFirst` is set, wait for step 1: a vote or an
 *    acknowledgement that a crash can undo may elect two leaders or lose a write. A leader's
 *    messages say nothing about its own disk, so it can send while writing (thesis §10.2.1).
 * 3. **Apply** `committedEntries`, in order.
 * 4. Call `Raft.advance(ready)`. Only then does a leader count its own disk towards quorum.
 *
 * `ready()` returns nothing more until `advance` is called. Messages and ticks can be processed in
 * the meantime, and their effects appear in the next Ready.
 *
 * etcd v3.5 counts the leader's own entries immediately and relies on the server to persist them in
 * time. We count them on `advance`, as etcd-io/raft has since v3.6.
 *
 * @see etcd raft/node.go `Ready`, server/etcdserver/raft.go `start`
 */
export interface Ready {
  /** Set when the leader or the role has changed. */
  readonly softState: SoftState | undefined;
  /** Set when term, vote or commit index have changed. */
  readonly hardState: HardState | undefined;
  /** Set when a leader's snapshot replaces the whole log. */
  readonly snapshot: Snapshot | undefined;
  readonly entries: readonly Entry[];
  readonly committedEntries: readonly Entry[];
  readonly messages: readonly Message[];
  readonly readStates: readonly ReadState[];
  /** Set if the entries, snapshot, term or vote changed. A new commit index needs no sync. */
  readonly mustSync: boolean;
  readonly persistFirst: boolean;
}
