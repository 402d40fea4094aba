import type { Checker } from './checker.ts';

/**
 * How long a deposed leader may keep revoking leases before it notices: three heartbeats.
 * @see etcdserver/server.go `isActive`
 */
const UNNOTICED_US = 300_000;

/**
 * Checks that a lease that is renewed in time doesn't expire, even across leader changes. It may
 * outlive its TTL, because a new leader resets the TTL of every lease.
 *
 * As in real etcd, a deposed leader that hasn't noticed yet may renew a lease or report it as
 * missing. Its responses are ignored once a later term has a leader.
 *
 * Its proposals are still forwarded to the new leader, because on a slow disk Raft learns of the
 * new leader before the server does. So a lease that had expired on the old leader may be revoked
 * even though the new leader renewed it. Real etcd does this too.
 *
 * @see etcdserver/server.go `revokeExpiredLeases`, `ensureLeadership`; raft.go `stepFollower`
 */
export function checkLeases(): Checker {
  const elected: { readonly atUs: number; readonly term: number }[] = [];
  const newestTerm = (atUs: number): number =>
    Math.max(0, ...elected.filter((one) => one.atUs <= atUs).map(({ term }) => term));
  return {
    see({ kind, what, atUs }) {
      const term = /^leader@(\d+)$/.exec(kind === 'role' ? what : '')?.[1];
      if (term !== undefined) elected.push({ atUs, term: Number(term) });
      return undefined;
    },
    conclude(_cluster, { leases }) {
      for (const { id, ttlUs, renewals, gone } of leases) {
        const last = renewals.findLast(({ atUs, term }) => term >= newestTerm(atUs));
        if (last === undefined || gone === undefined || gone.term < newestTerm(gone.atUs)) continue;
        if (gone.atUs >= last.atUs + ttlUs) continue;
        const before = renewals.findLast(({ term }) => term < last.term);
        const electedUs = elected.find(({ term }) => term === last.term)?.atUs ?? 0;
        if (before && before.atUs + ttlUs <= electedUs + UNNOTICED_US) continue;
        const after = ((gone.atUs - last.atUs) / 1_000_000).toFixed(1);
        const what = `lease ${id} was gone ${after} s after it was renewed for ${ttlUs / 1e6} s`;
        return { rule: 'leases never expire early', what };
      }
      return undefined;
    },
  };
}
