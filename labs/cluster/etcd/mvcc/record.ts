import type { KeyValue } from '../../client/etcd/index.ts';
import { idField, lengthPrefix, numberField, textField, uint64 } from '../protobuf.ts';
import type { Version } from './key-index.ts';

/**
 * A version's key in bbolt: main revision, `_`, sub revision, and `t` for a tombstone.
 *
 * @see etcd server/mvcc/revision.go `revToBytes`
 */
export function encodeRevision({ main, sub, kv }: Version): number[] {
  return [...uint64(main), 0x5f, ...uint64(sub), ...(kv === undefined ? [0x74] : [])];
}

/** A version's value in bbolt. A tombstone stores only the key. */
export function encodeVersion(key: string, { kv }: Version): ArrayLike<number> {
  return kv === undefined ? textField(1, key) : encodeKeyValue(kv);
}

/** @see api/mvccpb/kv.proto */
export function encodeKeyValue(kv: KeyValue): Uint8Array {
  // Values can be megabytes long, which is too slow for a plain array.
  const value = new TextEncoder().encode(kv.value);
  const head = [
    ...textField(1, kv.key),
    ...numberField(2, kv.create_revision),
    ...numberField(3, kv.mod_revision),
    ...numberField(4, kv.version),
    ...lengthPrefix(5, value.length),
  ];
  const tail = idField(6, kv.lease);
  const bytes = new Uint8Array(head.length + value.length + tail.length);
  bytes.set(head);
  bytes.set(value, head.length);
  bytes.set(tail, head.length + value.length);
  return bytes;
}
