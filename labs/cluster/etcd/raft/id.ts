/**
 * A member ID: etcd's 64-bit integer in lowercase hex without leading zeros, as in its logs (`%x`).
 * A JavaScript number would lose precision.
 */
export type Id = string;

/** No known leader, or no vote cast. Upstream's `None`, which is zero. */
export const NONE: Id = '';

/** Formats an ID like `%x`, so NONE prints as `0`. */
export function formatId(id: Id): string {
  return id === NONE ? '0' : id;
}

/** Compares IDs numerically. With no leading zeros, a shorter ID is always smaller. */
export function compareIds(a: Id, b: Id): number {
  if (a.length !== b.length) return a.length - b.length;
  return a < b ? -1 : a > b ? 1 : 0;
}
