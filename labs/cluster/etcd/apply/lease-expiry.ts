import { after, select, wait, type Task } from '../../kernel/index.ts';
import { RpcError } from '../../net/grpc/grpc.ts';
import type { Lease } from '../mvcc/index.ts';
import type { EtcdServer } from '../server.ts';

/** @see lease/lessor.go `runLoop` */
const INTERVAL_US = 500_000;
/** Leases revoked per half-second interval: half of etcd's `defaultLeaseRevokeRate`. */
const REVOKES_MAX = 500;
/**
 * A member that has missed more Raft ticks than this is assumed to have been frozen.
 *
 * @see etcdserver/server.go `isActive`
 */
const SILENT_TICKS_MAX = 3;

/**
 * Revokes expired leases while this member is the leader.
 *
 * Real etcd polls twice a second. This uses the same schedule but skips the rounds in which no
 * lease can have expired. It also proposes all revocations at once instead of 16 at a time.
 *
 * @see etcd server/lease/lessor.go `runLoop`; server/etcdserver/server.go `revokeExpiredLeases`
 */
export function* expireLeases(server: EtcdServer): Task<void> {
  const { process, store } = server;
  const { leases } = store;
  const startUs = process.nowUs;
  for (;;) {
    const { nextEndUs } = leases;
    if (nextEndUs === Infinity) {
      yield* wait(leases.changed);
      continue;
    }
    const rounds = Math.max(
      Math.ceil((nextEndUs - startUs) / INTERVAL_US),
      Math.floor((process.nowUs - startUs) / INTERVAL_US) + 1,
    );
    const timer = after(startUs + rounds * INTERVAL_US - process.nowUs);
    const first = yield* select({ timer, changed: leases.changed });
    if (first.which === 'changed') continue;
    const expired = leases.takeExpired(REVOKES_MAX);
    if (expired.length > 0) process.go(revokeAll(server, expired));
  }
}

function* revokeAll(server: EtcdServer, expired: readonly Lease[]): Task<void> {
  const { process, log, membership } = server;
  if (!(yield* ensureLeadership(server))) {
    const message = "Ignore the lease revoking request because current member isn't a leader";
    log.warn('etcdserver/server.go:1179', message, { 'local-member-id': membership.localId });
    return;
  }
  // Check expiry again: if this member was re-elected in the meantime, that extended all leases.
  const { leases } = server.store;
  for (const lease of expired) {
    if (leases.remainingUs(lease) <= 0) process.go(revoke(server, lease));
  }
}

function* revoke(server: EtcdServer, { id }: Lease): Task<void> {
  const result = yield* server.propose({ lease_revoke: { ID: id } }, server.auth.root);
  if (!(result instanceof RpcError)) {
    server.counters.leasesExpired++;
    return;
  }
  server.log.warn('etcdserver/server.go:1200', 'failed to revoke lease', {
    'lease-id': id.padStart(16, '0'),
    error: result.message,
  });
}

/**
 * Records the time of a Raft tick. A recent tick shows that this member hasn't been frozen.
 *
 * After a long freeze, ticks aren't recorded until `ensureLeadership` has confirmed that this
 * member is still the leader. Real etcd trusts the very next tick, so a leader that was frozen can
 * revoke a lease that the new leader has renewed.
 */
export function recordTick(server: EtcdServer): void {
  if (isTicking(server)) server.lastTickAtUs = server.process.nowUs;
}

function isTicking({ process, config, lastTickAtUs }: EtcdServer): boolean {
  return process.nowUs - lastTickAtUs <= SILENT_TICKS_MAX * config.heartbeatUs;
}

/**
 * Returns whether this member can still act as the leader. If it has just been frozen, it first
 * confirms its leadership with the other members.
 */
export function* ensureLeadership(server: EtcdServer): Task<boolean> {
  const { process, log } = server;
  if (isTicking(server)) return true;
  const error = yield* server.linearizable();
  if (error) {
    const message = "Failed to check current member's leadership";
    log.warn('etcdserver/server.go:1239', message, { error: error.message });
  }
  if (error !== undefined || !server.isLeader) return false;
  server.lastTickAtUs = process.nowUs;
  return true;
}
