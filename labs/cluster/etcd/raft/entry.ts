/**
 * An `EntryConfChange` takes effect when it is *applied*, not when it is appended. The core doesn't
 * parse it; the caller does, and then calls `Raft.applyConfiguration`.
 */
export type EntryKind = 'EntryNormal' | 'EntryConfChange';

/**
 * An entry in the replicated log. Immutable, so logs and messages share it without copying. Entries
 * with the same index and term are identical on every member (paper, §5.3, Log Matching).
 */
export interface Entry {
  readonly term: number;
  readonly index: number;
  readonly kind: EntryKind;
  /** Empty for the entry that a new leader appends at the start of its term. */
  readonly data: string;
}

/** An entry before the leader has assigned it an index and term. */
export interface ProposedEntry {
  readonly kind: EntryKind;
  readonly data: string;
}

/** The approximate protobuf size of an entry's fields other than its data. */
const ENTRY_OVERHEAD_BYTES = 12;

/**
 * Estimates an entry's size in a message, counting one byte per UTF-16 code unit. Upstream uses the
 * exact protobuf size, but only batching depends on it.
 */
export function entrySizeBytes(entry: Entry): number {
  return entry.data.length + ENTRY_OVERHEAD_BYTES;
}
