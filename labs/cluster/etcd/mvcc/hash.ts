import { utf8 } from '../../encoding/utf8.ts';
import { Crc32c } from '../storage/crc32c.ts';
import type { Version } from './key-index.ts';
import { encodeRevision, encodeVersion } from './record.ts';
import type { Store } from './store.ts';

/**
 * Hashes the store up to a revision. Consistent members produce the same hash.
 *
 * For the compacted revision itself, real etcd instead returns the hash it took before compacting.
 *
 * @see etcd server/mvcc/hash.go `unsafeHashByRev`, which hashes bbolt keys and protobuf values
 */
export function hashStore(store: Store, revision: number): number {
  const versions: { readonly key: string; readonly version: Version }[] = [];
  for (const key of store.index.allKeys()) {
    const visibleVersions = store.index.versions(key).filter(({ main }) => main <= revision);
    for (const version of visibleVersions) {
      // Skip versions that compaction removes. The hash must be the same on a member that hasn't
      // finished compacting.
      const isOld = version.main <= store.compactRevision;
      const isKept = version === visibleVersions.at(-1) && version.kv !== undefined;
      if (!isOld || isKept) versions.push({ key, version });
    }
  }
  versions.sort((a, b) => a.version.main - b.version.main || a.version.sub - b.version.sub);
  const crc = new Crc32c();
  crc.feed(utf8('key'));
  for (const { key, version } of versions) {
    crc.feed(encodeRevision(version));
    crc.feed(encodeVersion(key, version));
  }
  return crc.sum;
}
