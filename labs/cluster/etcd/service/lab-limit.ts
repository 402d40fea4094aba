import { RpcError } from '../../net/grpc/grpc.ts';
import { costOf } from '../apply/quota.ts';
import type { InternalRequest } from '../apply/requests.ts';
import type { EtcdServer } from '../server.ts';

/** Limits on etcd's data, because every member keeps its own copy in the same browser tab. */
const CLUSTER_MIB_MAX = 200;
const MEMBER_MIB_MAX = 100;

/**
 * The factor by which a write of `cost` bytes may exceed the limit. Small writes get extra room, so
 * that a full cluster can still compact its history and recover.
 */
function headroomFor(cost: number): number {
  // Before each compaction, the API server writes a marker key that is smaller than any object.
  if (cost <= 300) return 1.3;
  // 2 KiB is enough for renewing a Lease.
  return cost <= 2_048 ? 1.25 : 1;
}

/**
 * Refuses a write that would exhaust the browser's memory, long before etcd's 2 GiB quota would.
 * It raises no alarm, so writes succeed again as soon as a compaction frees space.
 */
export function checkLabLimit(
  { membership, store }: EtcdServer,
  request: InternalRequest,
): RpcError | undefined {
  const cost = costOf(request);
  const mib = Math.min(MEMBER_MIB_MAX, Math.floor(CLUSTER_MIB_MAX / membership.members.length));
  const max = mib * 1_048_576 * headroomFor(cost);
  if (cost === 0 || store.sizeInUse + cost <= max) return undefined;
  const problem = 'too much data in etcd; deleted keys and old revisions count until compacted';
  return new RpcError('ResourceExhausted', `${problem} (lab limit: ${mib} MiB)`);
}
