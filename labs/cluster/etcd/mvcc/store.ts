import type {
  DeleteRangeRequest,
  KeyValue,
  PutRequest,
  RangeRequest,
  WatchEvent,
} from '../../client/etcd/index.ts';
import { historyOf, type StoreImage } from './image.ts';
import { KeyIndex, type Version } from './key-index.ts';
import { Lessor } from './lessor.ts';
import { readRange, type RangeResult } from './range.ts';
import { isInRange, selectEvent, Watchers, type Watcher, type WatcherRequest } from './watch.ts';

export type StoreError = 'compacted' | 'futureRev' | 'keyNotFound' | 'leaseNotFound';

/**
 * The size estimate counts large values twice if they're among this many most recent versions.
 * bbolt keeps at least two keys per leaf page, and copies a modified leaf before freeing the old
 * one, so those values can be on disk twice.
 */
const LEAF_VERSIONS = 3;
/** bbolt's overhead per key-value: the revision, protobuf framing and page entry. */
const OVERHEAD_BYTES = 60;
const PAGE_BYTES = 4_096;
/** The size of a new database (meta pages, freelist and buckets), measured on etcd 3.5.30. */
const EMPTY_BYTES = 20_480;

/** The MVCC store described in index.ts. It starts at revision 1, so the first write is 2. */
export class Store {
  readonly index = new KeyIndex();
  readonly leases: Lessor;
  readonly #watchers = new Watchers();
  /** Every event since the last compaction, oldest first. As in etcd, there is no size limit. */
  #history: WatchEvent[] = [];
  #revision = 1;
  #compacted = -1;
  #bytes = 0;
  #peakBytes = 0;
  /** The sizes of the most recently written versions. */
  #leaf: readonly number[] = [];
  /** The events of the current transaction. */
  #events: WatchEvent[] = [];
  #isWriting = false;

  constructor(leases = new Lessor()) {
    this.leases = leases;
  }

  get revision(): number {
    return this.#revision;
  }

  /** The last compacted revision, or −1 if there has been no compaction. */
  get compactRevision(): number {
    return this.#compacted;
  }

  get watcherCount(): number {
    return this.#watchers.size;
  }

  get keyCount(): number {
    return this.index.allKeys().length;
  }

  /** The estimated size of the database file, in bytes. */
  get size(): number {
    return EMPTY_BYTES + Math.floor(this.#peakBytes / PAGE_BYTES) * PAGE_BYTES;
  }

  get sizeInUse(): number {
    return EMPTY_BYTES - PAGE_BYTES + Math.floor(this.#bytes / PAGE_BYTES) * PAGE_BYTES;
  }

  /**
   * Runs a transaction. All its changes share one revision, and watchers are notified at the end. A
   * transaction that changes nothing doesn't create a revision.
   */
  transact<T>(run: () => T): T {
    if (this.#isWriting) return run();
    this.#isWriting = true;
    const result = run();
    this.#isWriting = false;
    if (this.#events.length > 0) {
      const events = this.#events;
      this.#events = [];
      this.#revision++;
      for (const event of events) this.#history.push(event);
      this.#watchers.notify(events, this.#revision);
    }
    return result;
  }

  /** Returns an error for a compacted or future revision. */
  range(request: RangeRequest): RangeResult | StoreError {
    const current = this.#isWriting && this.#events.length > 0 ? this.#writing : this.#revision;
    const { revision = 0 } = request;
    if (revision > current) return 'futureRev';
    if (revision > 0 && revision < this.#compacted) return 'compacted';
    return readRange(this.index, request, revision > 0 ? revision : current);
  }

  /** Fails if the lease doesn't exist, or `ignore_value` or `ignore_lease` names a missing key. */
  checkPut({ key, lease, ignore_value, ignore_lease }: PutRequest): StoreError | undefined {
    if ((ignore_value || ignore_lease) && !this.index.at(key, this.#writing)) return 'keyNotFound';
    if (lease !== undefined && !this.leases.lookup(lease)) return 'leaseNotFound';
    return undefined;
  }

  /** Returns the previous key-value, or an error from `checkPut`. */
  put(request: PutRequest): { readonly previous: KeyValue | undefined } | StoreError {
    const error = this.checkPut(request);
    if (error) return error;
    const { key } = request;
    const previous = this.index.at(key, this.#writing);
    const lease = request.ignore_lease ? previous?.lease : request.lease;
    const kv: KeyValue = {
      key,
      create_revision: previous?.create_revision ?? this.#writing,
      mod_revision: this.#writing,
      version: (previous?.version ?? 0) + 1,
      value: request.ignore_value ? previous!.value : request.value,
      ...(lease !== undefined && { lease }),
    };
    if (previous?.lease !== undefined) this.leases.detach(previous.lease, key);
    if (lease !== undefined) this.leases.attach(lease, key);
    this.#change({ type: 'PUT', kv, ...(previous && { prev_kv: previous }) });
    return { previous };
  }

  /** Returns the deleted key-values. */
  deleteRange(request: DeleteRangeRequest): readonly KeyValue[] {
    const found: KeyValue[] = [];
    for (const key of this.index.keys(request.key, request.range_end)) {
      const kv = this.index.at(key, this.#writing);
      if (kv) found.push(kv);
    }
    for (const previous of found) {
      const { key, lease } = previous;
      if (lease !== undefined) this.leases.detach(lease, key);
      const kv = { key, create_revision: 0, mod_revision: this.#writing, version: 0, value: '' };
      this.#change({ type: 'DELETE', kv, prev_kv: previous });
    }
    return found;
  }

  /** Revokes a lease and deletes its keys in a single revision. */
  revoke(id: string): StoreError | undefined {
    const lease = this.leases.lookup(id);
    if (lease === undefined) return 'leaseNotFound';
    this.transact(() => {
      for (const key of [...lease.keys].sort()) this.deleteRange({ key });
    });
    this.leases.remove(id);
    return undefined;
  }

  /** Drops the history before `revision`. */
  compact(revision: number): StoreError | undefined {
    if (revision <= this.#compacted) return 'compacted';
    if (revision > this.#revision) return 'futureRev';
    this.#compacted = revision;
    this.index.compact(revision, (version) => {
      this.#bytes -= sizeOf(version);
    });
    const kept = this.#history.findIndex((event) => event.kv.mod_revision >= revision);
    this.#history = kept < 0 ? [] : this.#history.slice(kept).map(stripPrevKvAt(revision));
    return undefined;
  }

  /**
   * Replaces the store's contents with an image and sends watchers the events they missed.
   *
   * @see etcd server/mvcc/kvstore.go `Restore`, watchable_store.go `Restore`
   */
  restore(image: StoreImage): void {
    const before = this.#revision;
    this.index.restore(image.keys);
    this.leases.restore(image.leases);
    this.#revision = image.revision;
    this.#compacted = image.compactRevision;
    this.#history = historyOf(image);
    const versions = image.keys.flatMap(([, list]) => list);
    this.#bytes = versions.reduce((sum, version) => sum + sizeOf(version), 0);
    this.#peakBytes = Math.max(this.#bytes, image.size - EMPTY_BYTES);
    this.#leaf = [];
    for (const [key] of image.keys) {
      const lease = this.index.at(key, this.#revision)?.lease;
      if (lease !== undefined) this.leases.attach(lease, key);
    }
    for (const watcher of this.#watchers.all()) {
      const fromRevision = Math.max(watcher.fromRevision, before + 1);
      if (fromRevision > this.#revision) continue;
      if (fromRevision >= this.#compacted) this.#catchUp({ ...watcher, fromRevision });
      else watcher.request.lose?.();
    }
  }

  /** Shrinks the database file by the space that compaction freed. */
  defragment(): void {
    this.#peakBytes = this.#bytes;
  }

  /**
   * Starts a watch. If `startRevision` is in the past, the events since then are delivered
   * immediately. Returns an error if that revision has been compacted.
   */
  watch(request: WatcherRequest, startRevision: number): Watcher | StoreError {
    if (startRevision > 0 && startRevision < this.#compacted) return 'compacted';
    const fromRevision = startRevision > 0 ? startRevision : this.#revision + 1;
    const watcher: Watcher = { request, fromRevision };
    this.#watchers.add(watcher);
    if (fromRevision <= this.#revision) this.#catchUp(watcher);
    return watcher;
  }

  unwatch(watcher: Watcher): void {
    this.#watchers.remove(watcher);
  }

  /** The revision that the current transaction will create. */
  get #writing(): number {
    return this.#revision + 1;
  }

  #change(event: WatchEvent): void {
    const { kv, type } = event;
    const version: Version = {
      main: kv.mod_revision,
      sub: this.#events.length,
      kv: type === 'PUT' ? kv : undefined,
    };
    this.index.add(kv.key, version);
    this.#events.push(event);
    const bytes = sizeOf(version);
    this.#bytes += bytes;
    this.#leaf = [...this.#leaf.slice(1 - LEAF_VERSIONS), bytes];
    const copied = this.#leaf.reduce((sum, size) => sum + (size > PAGE_BYTES ? size : 0), 0);
    this.#peakBytes = Math.max(this.#peakBytes, this.#bytes + copied);
  }

  #catchUp({ request, fromRevision }: Watcher): void {
    const missed: WatchEvent[] = [];
    for (const event of this.#history) {
      if (event.kv.mod_revision < fromRevision || !isInRange(event.kv.key, request)) continue;
      const selected = selectEvent(event, request);
      if (selected) missed.push(selected);
    }
    if (missed.length > 0) request.deliver(missed, this.#revision);
  }
}

/**
 * Returns a function that removes `prev_kv` from events at the compacted revision, because
 * compaction has dropped their previous values.
 */
function stripPrevKvAt(revision: number): (event: WatchEvent) => WatchEvent {
  return (event) => (event.kv.mod_revision > revision ? event : { type: event.type, kv: event.kv });
}

function sizeOf({ kv }: Version): number {
  return OVERHEAD_BYTES + (kv === undefined ? 0 : kv.key.length + kv.value.length);
}
