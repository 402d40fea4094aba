import {
  failure,
  isStatus,
  timedOut,
  unknownError,
  type Kind,
  type KubeObject,
  type Status,
} from '../../api/index.ts';
import {
  isEtcdError,
  prefixRangeEnd,
  type EtcdClient,
  type KeyValue,
  type RangeResponse,
  type TxnResponse,
} from '../../client/etcd/index.ts';
import { RpcError } from '../../net/grpc/grpc.ts';
import type { Task } from '../../kernel/index.ts';
import { LeaseManager } from './lease-manager.ts';
import type { Transformer } from './transformer.ts';
import type { Guard } from '../registry/ledger.ts';
import { parseStored } from '../handlers/parse-json.ts';

/** An object as etcd holds it: its resourceVersion is the revision of its last change. */
export interface Stored {
  readonly object: KubeObject;
  readonly revision: number;
  /** The length of the value in etcd. */
  readonly bytes: number;
  /** The value isn't encrypted with the current key. */
  readonly isStale?: true;
}

export interface StoredList {
  readonly items: readonly Stored[];
  readonly revision: number;
  readonly hasMore: boolean;
  /** How many there are from here on, beyond those returned. */
  readonly remaining: number;
}

/** What a write may come with besides the object. */
export interface WriteOptions {
  /** Units: seconds. Left out: for ever. */
  readonly ttlSeconds?: number | undefined;
  /** A second key that nobody may have written meanwhile. */
  readonly guard?: Guard | undefined;
}

const GUARD = JSON.stringify({ kind: 'RangeAllocation', apiVersion: 'v1', metadata: {} });

export const TIMED_OUT =
  'request did not complete within requested timeout - context deadline exceeded';

const COMPACTED = 'etcdserver: mvcc: required revision has been compacted';

/** Where a kind's objects lie. Shape: `/registry/pods/default/web`, `/registry/minions/cp-1` */
export function storageKey(kind: Kind, namespace: string, name: string): string {
  const root = `/registry/${kind.storageName}/`;
  return (kind.isNamespaced && namespace !== '' ? `${root}${namespace}/` : root) + name;
}

/**
 * Objects in etcd: one key each, as JSON. A write is a transaction that succeeds only if the key is
 * at the revision that was read; that is all of Kubernetes' concurrency control.
 *
 * Errors:  a Status in the place of the result; undefined where the key is not, or not any more, at
 *          the revision expected
 * Source:  apiserver storage/etcd3/store.go
 * Differs: JSON where Kubernetes writes protobuf, so that `etcdctl get` shows something to read
 */
export class Storage {
  readonly client: EtcdClient;
  readonly #leases: LeaseManager;
  readonly #transformer: Transformer;

  constructor(client: EtcdClient, transformer: Transformer) {
    this.#transformer = transformer;
    this.client = client;
    this.#leases = new LeaseManager(client);
  }

  *get(key: string, deadlineUs: number): Task<Stored | Status | undefined> {
    const reply = yield* this.client.range({ key }, { deadlineUs });
    if (reply instanceof RpcError) return failureOf(reply);
    const [kv] = reply.kvs;
    if (!kv) return undefined;
    const stored = this.decode(kv);
    if (typeof stored === 'string') return internalError(stored);
    return stored ?? unknownError(describeGarbage(kv));
  }

  /** Like `decodeStored`, but decrypts the value first, or returns why it can't. */
  decode(kv: KeyValue, parse?: (text: string) => unknown): Stored | string | undefined {
    const plain = this.#transformer.fromStorage(kv.key, kv.value);
    if ('error' in plain) return plain.error;
    const stored = decodeStored(kv, plain.text, parse);
    return stored && plain.isStale ? { ...stored, isStale: true } : stored;
  }

  /** The newest revision there is. */
  *currentRevision(key: string, deadlineUs: number): Task<number | Status> {
    const reply = yield* this.client.range({ key, limit: 1, keys_only: true }, { deadlineUs });
    return reply instanceof RpcError ? failureOf(reply) : reply.header.revision;
  }

  /** Lists what begins with a prefix, from a key on, as it was at a revision (0: now). */
  *list(
    prefix: string,
    options: { startKey?: string; limit?: number; revision?: number },
    deadlineUs: number | undefined,
  ): Task<StoredList | Status> {
    const { startKey = prefix, limit = 0, revision = 0 } = options;
    const range = { key: startKey, range_end: prefixRangeEnd(prefix), limit, revision };
    const reply = yield* this.client.range(range, { deadlineUs });
    if (reply instanceof RpcError) return failureOf(reply);
    const items: Stored[] = [];
    for (const kv of reply.kvs) {
      const stored = this.decode(kv);
      if (typeof stored === 'string') {
        return internalError(`unable to transform key "${kv.key}": ${stored}`);
      }
      if (stored) items.push(stored);
    }
    return {
      items,
      revision: revision || reply.header.revision,
      hasMore: reply.more,
      remaining: remainingOf(reply),
    };
  }

  /** The revision of a key's last change. Shape: 0 where it is not there */
  *revisionOf(key: string, deadlineUs: number): Task<number | Status> {
    const reply = yield* this.client.range({ key, keys_only: true }, { deadlineUs });
    return reply instanceof RpcError ? failureOf(reply) : (reply.kvs[0]?.mod_revision ?? 0);
  }

  /** With a time to live the object goes by itself, once that is over. Units: seconds. */
  create(
    key: string,
    object: KubeObject,
    deadlineUs: number,
    options: WriteOptions = {},
  ): Task<Stored | Status | undefined> {
    return this.#put(key, object, 0, deadlineUs, options);
  }

  /**
   * Creates several objects at once: all of them, or none where one is there already.
   *
   * Shape: false for none. At most 128, as etcd's `--max-txn-ops` has it
   */
  *createAll(objects: ReadonlyMap<string, KubeObject>, deadlineUs: number): Task<boolean | Status> {
    const compare = [...objects.keys()].map(
      (key) => ({ key, target: 'MOD', result: 'EQUAL', operand: 0 }) as const,
    );
    const success = [...objects].map(([key, object]) => ({
      put: { key, value: this.#transformer.toStorage(key, JSON.stringify(object)) },
    }));
    const reply = yield* this.client.txn({ compare, success, failure: [] }, { deadlineUs });
    return reply instanceof RpcError ? failureOf(reply) : reply.succeeded;
  }

  update(
    key: string,
    object: KubeObject,
    revision: number,
    deadlineUs: number,
    options: WriteOptions = {},
  ): Task<Stored | Status | undefined> {
    return this.#put(key, object, revision, deadlineUs, options);
  }

  /** Deletes a key. Shape: the revision of the deletion */
  *delete(key: string, revision: number, deadlineUs: number): Task<number | Status | undefined> {
    const success = [{ delete_range: { key } }];
    const reply = yield* this.#attempt(key, revision, success, deadlineUs);
    if (reply === undefined || isStatus(reply)) return reply;
    return reply.header.revision;
  }

  *#put(
    key: string,
    object: KubeObject,
    revision: number,
    deadlineUs: number,
    { guard, ttlSeconds }: WriteOptions,
  ): Task<Stored | Status | undefined> {
    const lease = ttlSeconds && (yield* this.#leases.lease(ttlSeconds, deadlineUs));
    if (lease instanceof RpcError) return failureOf(lease);
    // The metadata come last: whoever reads etcd with etcdctl sees what the object is about first.
    const { metadata: of, ...rest } = object;
    const { resourceVersion: _version, ...metadata } = of;
    const stored = { ...rest, metadata };
    const value = this.#transformer.toStorage(key, JSON.stringify(stored));
    const put = { key, value, ...(lease && { lease }) };
    const success = guard ? [{ put }, { put: { key: guard.key, value: GUARD } }] : [{ put }];
    const reply = yield* this.#attempt(key, revision, success, deadlineUs, guard);
    if (reply === undefined || isStatus(reply)) return reply;
    return withRevision(stored, reply.header.revision, put.value.length);
  }

  *#attempt(
    key: string,
    revision: number,
    success: Parameters<EtcdClient['txn']>[0]['success'],
    deadlineUs: number,
    guard?: Guard,
  ): Task<TxnResponse | Status | undefined> {
    const compare = [{ key, revision }, ...(guard ? [guard] : [])].map(
      (one) => ({ key: one.key, target: 'MOD', result: 'EQUAL', operand: one.revision }) as const,
    );
    const request = { compare, success, failure: [] };
    const reply = yield* this.client.txn(request, { deadlineUs });
    if (reply instanceof RpcError) return failureOf(reply);
    return reply.succeeded ? reply : undefined;
  }
}

function remainingOf({ more, count, kvs }: RangeResponse): number {
  return more ? count - kvs.length : 0;
}

/**
 * Reads what lies under a key.
 *
 * Errors:  undefined for what no API server wrote, such as a value that `etcdctl put` left
 * Differs: lists and watches pass such a key by; upstream's fail until it is deleted
 */
function decodeStored(
  { value, mod_revision }: KeyValue,
  text: string,
  parse?: (text: string) => unknown,
): Stored | undefined {
  const json = parseStored(text, parse);
  const object = 'error' in json ? undefined : (json.value as Partial<KubeObject> | null);
  if (typeof object?.metadata?.name !== 'string') return undefined;
  return withRevision(object as KubeObject, mod_revision, value.length);
}

function describeGarbage({ value }: KeyValue): string {
  const json = parseStored(value);
  const why = 'error' in json ? `json parse error: ${json.error}` : 'it has no metadata.name';
  return `couldn't get version/kind; ${why}`;
}

/** The object as it is shown: with its revision as the resourceVersion. */
export function withRevision(object: KubeObject, revision: number, bytes: number): Stored {
  const metadata = { ...object.metadata, resourceVersion: String(revision) };
  return { object: { ...object, metadata }, revision, bytes };
}

function internalError(why: string): Status {
  return failure(500, 'InternalError', `Internal error occurred: ${why}`);
}

/** The key that made a list fail because it couldn't be decrypted. */
export function unreadableKeyOf({ message = '' }: Status): string | undefined {
  return /unable to transform key "(.*?)"/.exec(message)?.[1];
}

/** True where etcd has forgotten the revision that was asked for. */
export function isCompacted(status: Status): boolean {
  return status.message === COMPACTED;
}

/** What a failed call of etcd's becomes: an error of the server's with the client's own words. */
function failureOf(error: RpcError): Status {
  if (isEtcdError(error)) return unknownError(error.message);
  return error.code === 'DeadlineExceeded' || error.code === 'Canceled'
    ? timedOut(TIMED_OUT)
    : unknownError(error.toString());
}
