/**
 * etcd's multi-version (MVCC) key-value store, to which committed Raft entries are applied.
 *
 * Every transaction that changes something creates a new *revision* of the whole store, and old
 * versions of a key stay readable until they are compacted. So a client can page through a
 * consistent list, and a watcher can ask for everything since the last revision it saw. Kubernetes
 * uses the revision as its resourceVersion.
 *
 *     revision   2          3          4            5
 *     foo        bar(v1)    bar2(v2)   (deleted)    again(v1)     two generations
 *
 * A generation is a key's life from creation to deletion: `create_revision` marks its start, and
 * `version` counts its writes. Compacting at a revision drops the versions that only older
 * revisions can see, and reads or watches at those revisions then fail.
 *
 * The store is synchronous and does no I/O. `store.ts` reads and writes, `key-index.ts` holds the
 * sorted keys and their versions, `range.ts` serves range requests, `watch.ts` notifies watchers,
 * `hash.ts` computes the hash for comparing members, and `txn.ts` runs transactions. `lessor.ts`
 * holds the leases: a key attached to a lease is deleted when the lease ends.
 *
 * Not modelled: bbolt's pages. The database size is an estimate.
 *
 * @see etcd server/mvcc (v3.5): kvstore.go, index.go, key_index.go, watchable_store.go
 */
export { Store, type StoreError } from './store.ts';
export { Lessor, type Lease, type LeaseError } from './lessor.ts';
export type { StoreImage } from './image.ts';
export { hashStore } from './hash.ts';
export type { Version } from './key-index.ts';
export { encodeKeyValue, encodeRevision, encodeVersion } from './record.ts';
export { applyDeleteRange, applyPut, applyRange, applyTxn, type HeaderlessBody } from './txn.ts';
export type { Watcher, WatcherRequest } from './watch.ts';
