import { Condition, SECOND } from '../../kernel/index.ts';

/** A TTL shared by a set of keys. The client must keep renewing it, or the keys are deleted. */
export interface Lease {
  /** Hexadecimal, without leading zeros. */
  readonly id: string;
  readonly ttlSeconds: number;
  /** The keys to delete when the lease ends. */
  readonly keys: ReadonlySet<string>;
}

interface LeaseState extends Lease {
  readonly keys: Set<string>;
  /** Undefined on followers, because only the leader tracks expiry. */
  expiresAtUs: number | undefined;
  /** When the leader last proposed revoking this lease. It proposes again after `RETRY_US`. */
  revokeAskedAtUs: number | undefined;
}

export type LeaseError = 'leaseNotFound' | 'leaseExist' | 'leaseTtlTooLarge';

/** In seconds. See lease/lessor.go `MaxLeaseTTL`. */
const TTL_MAX = 9_000_000_000;
/** @see lease/lessor.go `defaultExpiredleaseRetryInterval` */
const RETRY_US = 3 * SECOND;

export interface LessorOptions {
  /** In seconds. Shorter TTLs are raised to this. */
  readonly ttlMin: number;
  readonly nowUs: () => number;
}

/**
 * Tracks leases and when they expire.
 *
 * A lease's existence, TTL and keys are replicated through Raft, but its expiry time is tracked
 * only by the primary lessor, on the Raft leader. Renewals are local to the leader, while
 * revocations go through Raft. A new leader can't know when a lease was last renewed, so it resets
 * every lease to its full TTL.
 *
 * Not modelled: checkpoints of the remaining TTL (experimental in 3.5), and spreading out expiries
 * when a thousand leases would expire in one second.
 *
 * @see etcd server/lease/lessor.go (v3.5)
 */
export class Lessor {
  readonly #ttlMin: number;
  readonly #nowUs: () => number;
  readonly #leases = new Map<string, LeaseState>();
  readonly #changed = new Condition();
  #nextEndUs = Infinity;
  #isPrimary = false;
  /** Totals since startup, for /metrics. */
  granted = 0;
  renewed = 0;
  revoked = 0;

  constructor(options: LessorOptions = { ttlMin: 0, nowUs: () => 0 }) {
    this.#ttlMin = options.ttlMin;
    this.#nowUs = options.nowUs;
  }

  /** Notified when the next expiry moves earlier, a lease is removed, or leadership changes. */
  get changed(): Condition {
    return this.#changed;
  }

  get isPrimary(): boolean {
    return this.#isPrimary;
  }

  /** No lease expires before this time. Infinity if none is due to expire. */
  get nextEndUs(): number {
    return this.#nextEndUs;
  }

  /** Sorted by expiry time. */
  get leases(): readonly Lease[] {
    return [...this.#leases.values()].sort(byEnd);
  }

  lookup(id: string): Lease | undefined {
    return this.#leases.get(id);
  }

  /** The time until a lease expires. Infinity unless this is the primary lessor. */
  remainingUs(lease: Lease): number {
    const { expiresAtUs } = lease as LeaseState;
    return expiresAtUs === undefined ? Infinity : expiresAtUs - this.#nowUs();
  }

  grant(id: string, ttlSeconds: number): Lease | LeaseError {
    if (ttlSeconds > TTL_MAX) return 'leaseTtlTooLarge';
    if (this.#leases.has(id)) return 'leaseExist';
    const lease: LeaseState = {
      id,
      ttlSeconds: Math.max(ttlSeconds, this.#ttlMin),
      keys: new Set(),
      expiresAtUs: undefined,
      revokeAskedAtUs: undefined,
    };
    this.#leases.set(id, lease);
    this.granted++;
    if (this.#isPrimary) this.#refresh(lease, 0);
    return lease;
  }

  /** Resets the lease's TTL. Returns false if it doesn't exist or has already expired. */
  renew(id: string): boolean {
    const lease = this.#leases.get(id);
    if (lease === undefined || this.remainingUs(lease) <= 0) return false;
    this.#refresh(lease, 0);
    this.renewed++;
    return true;
  }

  /** Replaces all leases. The caller must reattach their keys. */
  restore(leases: readonly (readonly [id: string, ttlSeconds: number])[]): void {
    this.#leases.clear();
    for (const [id, ttlSeconds] of leases) this.grant(id, ttlSeconds);
    this.#changed.notify();
  }

  /** The caller must delete the lease's keys first. */
  remove(id: string): void {
    this.#leases.delete(id);
    this.revoked++;
    this.#changed.notify();
  }

  attach(id: string, key: string): void {
    this.#leases.get(id)?.keys.add(key);
  }

  detach(id: string, key: string): void {
    this.#leases.get(id)?.keys.delete(key);
  }

  /** Makes this the primary lessor and resets every lease to its full TTL plus `extendUs`. */
  promote(extendUs: number): void {
    this.#isPrimary = true;
    for (const lease of this.#leases.values()) this.#refresh(lease, extendUs);
    this.#changed.notify();
  }

  demote(): void {
    this.#isPrimary = false;
    this.#nextEndUs = Infinity;
    for (const lease of this.#leases.values()) lease.expiresAtUs = undefined;
    this.#changed.notify();
  }

  /** Returns up to `limit` expired leases to revoke now, and schedules a retry for each. */
  takeExpired(limit: number): readonly Lease[] {
    const nowUs = this.#nowUs();
    const expired: Lease[] = [];
    this.#nextEndUs = Infinity;
    for (const lease of this.#leases.values()) {
      const dueUs = dueAtUs(lease);
      if (dueUs <= nowUs && expired.length < limit) {
        lease.revokeAskedAtUs = nowUs;
        expired.push(lease);
      }
      this.#nextEndUs = Math.min(this.#nextEndUs, dueAtUs(lease));
    }
    return expired;
  }

  #refresh(lease: LeaseState, extendUs: number): void {
    lease.expiresAtUs = this.#nowUs() + lease.ttlSeconds * SECOND + extendUs;
    lease.revokeAskedAtUs = undefined;
    if (lease.expiresAtUs >= this.#nextEndUs) return;
    this.#nextEndUs = lease.expiresAtUs;
    this.#changed.notify();
  }
}

function dueAtUs({ expiresAtUs, revokeAskedAtUs }: LeaseState): number {
  if (expiresAtUs === undefined) return Infinity;
  return revokeAskedAtUs === undefined ? expiresAtUs : revokeAskedAtUs + RETRY_US;
}

function byEnd(a: LeaseState, b: LeaseState): number {
  const [left, right] = [a.expiresAtUs ?? Infinity, b.expiresAtUs ?? Infinity];
  if (left !== right) return left - right;
  return a.id < b.id ? -1 : 1;
}
