import type {
  Compare,
  KeyValue,
  RequestOp,
  ResponseHeader,
  TxnRequest,
} from '../../client/etcd/index.ts';
import { utf8 } from '../../encoding/utf8.ts';
import { encodeKeyValue, type HeaderlessBody } from '../mvcc/index.ts';
import { bytesField, idField, lengthPrefix, numberField } from '../protobuf.ts';
import type { InternalRequest, Proposal } from '../apply/requests.ts';

/*
 * Formats requests for etcd's log. Values and responses appear only as sizes.
 *
 * @see etcd api/etcdserverpb/raft_internal_stringer.go
 */

/** Returns undefined for auth, alarm, publish and cluster version requests. */
export function formatProposal({ id, request, who }: Proposal): string | undefined {
  const text = formatRequest(request);
  const user = who ? `username:${quote(who.username)} auth_revision:${who.revision} ` : '';
  return text && `header:<ID:${BigInt(`0x${id}`)} ${user}> ${text}`;
}

function formatRequest(request: InternalRequest): string | undefined {
  if ('put' in request) return `put:<${formatPut(request.put)}>`;
  if ('txn' in request) return `txn:<${formatTxn(request.txn)}>`;
  if ('delete_range' in request) return `delete_range:<${formatKeys(request.delete_range)}> `;
  if ('compaction' in request) return `compaction:<revision:${request.compaction.revision} > `;
  if ('lease_revoke' in request) return `lease_revoke:<id:${longId(request.lease_revoke.ID)}>`;
  if (!('lease_grant' in request)) return undefined;
  const { ID, TTL } = request.lease_grant;
  return `lease_grant:<ttl:${TTL}-second id:${longId(ID)}>`;
}

function formatTxn({ compare, success, failure }: TxnRequest): string {
  const lists = [compare.map(formatCompare), success.map(formatOp), failure.map(formatOp)];
  const [compares, successes, failures] = lists.map((list) => list.join(' '));
  return `compare:<${compares}> success:<${successes}> failure:<${failures}>`;
}

function formatCompare({ key, range_end, target, result, operand }: Compare): string {
  const names = {
    VERSION: 'version',
    CREATE: 'create_revision',
    MOD: 'mod_revision',
    VALUE: 'value_size',
    LEASE: 'lease',
  };
  const value = target === 'VALUE' ? utf8(String(operand)).length : operand;
  return (
    (result === 'EQUAL' ? '' : `result:${result} `) +
    (target === 'VERSION' ? '' : `target:${target} `) +
    `key:${quote(key)} ${names[target]}:${value} ` +
    (range_end ? `range_end:${quote(range_end)} ` : '')
  );
}

function formatOp(op: RequestOp): string {
  if ('put' in op) return `request_put:<${formatPut(op.put)}>`;
  if ('txn' in op) return `request_txn:<${formatTxn(op.txn)}>`;
  if ('range' in op) return `request_range:<${formatKeys(op.range)}> `;
  return `request_delete_range:<${formatKeys(op.delete_range)}> `;
}

export function formatPut({
  key,
  value,
  lease,
}: {
  key: string;
  value: string;
  lease?: string;
}): string {
  const size = utf8(value).length;
  return (
    `key:${quote(key)} ` +
    (size > 0 ? `value_size:${size} ` : '') +
    (lease === undefined ? '' : `lease:${BigInt.asIntN(64, BigInt(`0x${lease}`))} `)
  );
}

export function formatKeys({ key, range_end }: { key: string; range_end?: string }): string {
  return `key:${quote(key)} ${range_end ? `range_end:${quote(range_end)} ` : ''}`;
}

function quote(text: string): string {
  return JSON.stringify(text).replace(/\\u00(..)/g, (_, hex: string) => {
    return `\\${parseInt(hex, 16).toString(8).padStart(3, '0')}`;
  });
}

function longId(id: string): string {
  return id.padStart(16, '0');
}

/** The response's protobuf size, counting only the fields that are set at apply time. */
export function sizeOfResponse(
  { request }: Proposal,
  result: HeaderlessBody,
  header: ResponseHeader,
): number {
  const { cluster_id, member_id, revision, raft_term } = header;
  if (!('lease_grant' in request || 'lease_revoke' in request)) {
    return encodedSize(result, revision);
  }
  const whole = [
    ...idField(1, cluster_id),
    ...idField(2, member_id),
    ...numberField(3, revision),
    ...numberField(4, raft_term),
  ];
  const { ID, TTL = 0 } = result as { ID?: string; TTL?: number };
  return [...bytesField(1, whole), ...idField(2, ID), ...numberField(3, TTL)].length;
}

/** A response's protobuf size in bytes, computed without encoding the whole response. */
export function encodedSize(result: object, revision: number): number {
  const { prev_kv, deleted, prev_kvs, kvs, more, count, succeeded, responses } = result as {
    readonly prev_kv?: KeyValue;
    readonly deleted?: number;
    readonly prev_kvs?: readonly KeyValue[];
    readonly kvs?: readonly KeyValue[];
    readonly more?: boolean;
    readonly count?: number;
    readonly succeeded?: boolean;
    readonly responses?: readonly HeaderlessBody[];
  };
  let size = [
    ...bytesField(1, numberField(3, revision)),
    ...numberField(2, deleted ?? 0),
    ...numberField(3, more ? 1 : 0),
    ...numberField(4, count ?? 0),
    ...numberField(2, succeeded ? 1 : 0),
  ].length;
  for (const kv of [prev_kv ?? [], prev_kvs ?? [], kvs ?? []].flat()) {
    size += fieldSize(encodeKeyValue(kv).length);
  }
  for (const response of responses ?? []) {
    size += fieldSize(
      fieldSize(encodedSize(Object.values(response)[0] as HeaderlessBody, revision)),
    );
  }
  return size;
}

/**
 * The encoded size of a protobuf field with `length` bytes of content. All the fields we measure
 * have one-byte tags, so field number 1 can stand in for any of them.
 */
function fieldSize(length: number): number {
  return lengthPrefix(1, length).length + length;
}
