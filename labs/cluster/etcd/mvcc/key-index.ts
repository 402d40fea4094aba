import type { KeyValue } from '../../client/etcd/index.ts';

/** A key at one revision. A version without a value is a tombstone, which ends a generation. */
export interface Version {
  readonly main: number;
  /** The position of this change within its transaction. */
  readonly sub: number;
  readonly kv: KeyValue | undefined;
}

/** With more new keys than this, sorting once is faster than inserting each. */
const INSERTS_MAX = 64;
const RECENT_KEYS_MAX = 256;

/**
 * All keys in sorted order, each with at least one version, oldest first.
 *
 * This uses a sorted array instead of etcd's B-tree. Keys sort by UTF-16 code unit, which differs
 * from byte order only for characters above U+FFFF.
 *
 * @see etcd server/mvcc/index.go, key_index.go
 */
export class KeyIndex {
  readonly #sorted: string[] = [];
  /** New keys wait here until a range is read, which is much rarer than a write. */
  readonly #unsorted: string[] = [];
  readonly #versions = new Map<string, Version[]>();
  #recent: string[] = [];

  /**
   * For observers: the keys that were last written, oldest first. The array only grows, and is
   * replaced when it's full or the index is restored.
   */
  get recentKeys(): readonly string[] {
    return this.#recent;
  }

  versions(key: string): readonly Version[] {
    return this.#versions.get(key) ?? [];
  }

  add(key: string, version: Version): void {
    if (this.#recent.push(key) > RECENT_KEYS_MAX) this.#recent = [];
    const versions = this.#versions.get(key);
    if (versions) {
      versions.push(version);
      return;
    }
    this.#versions.set(key, [version]);
    this.#unsorted.push(key);
  }

  /** The key's value at a revision, or undefined if it didn't exist then. */
  at(key: string, revision: number): KeyValue | undefined {
    const versions = this.versions(key);
    for (let place = versions.length - 1; place >= 0; place--) {
      const version = versions[place]!;
      if (version.main <= revision) return version.kv;
    }
    return undefined;
  }

  /**
   * Yields the keys in a range, in order. `end` is exclusive: undefined selects a single key, and
   * `'\0'` means no upper bound.
   */
  *keys(key: string, end: string | undefined): Generator<string> {
    if (end === undefined || end === '') {
      if (this.#versions.has(key)) yield key;
      return;
    }
    const from = this.#lowerBound(key);
    for (let place = from; place < this.#keys.length; place++) {
      const found = this.#keys[place]!;
      if (end !== '\0' && found >= end) return;
      yield found;
    }
  }

  /** The key-values at a revision under a prefix that ends in a slash, like `/registry/pods/`. */
  under(path: string, revision: number): KeyValue[] {
    // `0` is the character after `/`, so it ends the prefix range.
    return [...this.keys(path, `${path.slice(0, -1)}0`)].flatMap((key) => {
      return this.at(key, revision) ?? [];
    });
  }

  allKeys(): readonly string[] {
    return this.#keys;
  }

  /** Replaces the whole index. `keys` must be sorted. */
  restore(keys: readonly (readonly [key: string, versions: readonly Version[]])[]): void {
    this.#keys.length = 0;
    this.#versions.clear();
    this.#recent = [];
    for (const [key, versions] of keys) {
      this.#keys.push(key);
      this.#versions.set(key, [...versions]);
    }
  }

  /**
   * Drops every version that was already overwritten or deleted at `revision`, and calls `dropped`
   * for each. A tombstone created at exactly `revision` is kept.
   */
  compact(revision: number, dropped: (version: Version) => void): void {
    const kept: string[] = [];
    for (const key of this.#keys) {
      const versions = this.#versions.get(key)!;
      const later = versions.findIndex((version) => version.main > revision);
      const count = later < 0 ? versions.length : later;
      // Keep the version that is current at `revision`, unless it's a tombstone from before then.
      const last = versions[count - 1];
      const isKept = last && (last.kv !== undefined || last.main === revision);
      const keep = isKept ? count - 1 : count;
      for (const version of versions.splice(0, keep)) dropped(version);
      if (versions.length > 0) kept.push(key);
      else this.#versions.delete(key);
    }
    if (kept.length === this.#keys.length) return;
    this.#keys.length = 0;
    for (const key of kept) this.#keys.push(key);
  }

  get #keys(): string[] {
    const sorted = this.#sorted;
    if (this.#unsorted.length === 0) return sorted;
    const added = this.#unsorted.splice(0);
    if (added.length <= INSERTS_MAX) {
      for (const key of added) sorted.splice(this.#lowerBound(key), 0, key);
      return sorted;
    }
    for (const key of added) sorted.push(key);
    return sorted.sort();
  }

  #lowerBound(key: string): number {
    let low = 0;
    let high = this.#keys.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#keys[middle]! < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
