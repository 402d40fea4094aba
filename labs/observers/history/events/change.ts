/** The values of `ClusterEvent.rank`. */
export const RANK = {
  /** One pod's progress, or a process coming up. */
  detail: 0,
  workload: 1,
  /** How the cluster reacts: elections, health checks, node conditions. */
  reaction: 2,
  /** The cluster lost or regained the ability to write. */
  outage: 3,
  /** Something was broken or repaired. */
  cause: 4,
} as const;

/** Pairs each item with its earlier state. New items, and an unchanged list, are left out. */
export function pairWithPrevious<T>(
  before: readonly T[],
  after: readonly T[],
  keyOf: (item: T) => string,
): [T, T][] {
  if (before === after || after.length === 0) return [];
  const known = new Map(before.map((item) => [keyOf(item), item]));
  return after.flatMap((item): [T, T][] => {
    const old = known.get(keyOf(item));
    return old === undefined ? [] : [[old, item]];
  });
}

/** The items that `others` doesn't have. */
export function without<T>(
  items: readonly T[],
  others: readonly T[],
  keyOf: (item: T) => string,
): T[] {
  if (items === others || items.length === 0) return [];
  const keys = new Set(others.map(keyOf));
  return items.filter((item) => !keys.has(keyOf(item)));
}

export function componentKey({
  host,
  name,
}: {
  readonly host: string;
  readonly name: string;
}): string {
  return `${name} on ${host}`;
}

export function nameKey({
  namespace = '',
  name,
}: {
  readonly namespace?: string;
  readonly name: string;
}): string {
  return `${namespace}/${name}`;
}
