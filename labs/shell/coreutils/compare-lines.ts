import { charge, COST } from '../../cluster/kernel/index.ts';

/** A range of lines that differ. Indexes are zero-based and the ends are exclusive. */
export interface Change {
  readonly oldStart: number;
  readonly oldEnd: number;
  readonly newStart: number;
  readonly newEnd: number;
}

/**
 * If a diff needs more edits than this, the search gives up and reports everything from the first
 * difference to the last as a single change.
 */
export const EDITS_MAX = 2_000;

/**
 * Finds the fewest line insertions and deletions that turn `before` into `after`.
 *
 * Source: E. Myers, An O(ND) Difference Algorithm and Its Variations, 1986
 */
export function compareLines(before: readonly string[], after: readonly string[]): Change[] {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  let same = 0;
  while (same < shorter - start && before.at(-1 - same) === after.at(-1 - same)) same++;
  const old = before.slice(start, before.length - same);
  const next = after.slice(start, after.length - same);
  const changes: Change[] = [];
  let [oldStart, newStart] = [0, 0];
  for (const [oldEnd, newEnd] of [...matchLines(old, next), [old.length, next.length]] as const) {
    if (oldEnd > oldStart || newEnd > newStart) {
      changes.push({
        oldStart: start + oldStart,
        oldEnd: start + oldEnd,
        newStart: start + newStart,
        newEnd: start + newEnd,
      });
    }
    [oldStart, newStart] = [oldEnd + 1, newEnd + 1];
  }
  return changes;
}

type Match = readonly [old: number, next: number];

/** Returns the index pairs of the longest common subsequence of lines. */
function matchLines(old: readonly string[], next: readonly string[]): Match[] {
  const reached = new Map([[1, 0]]);
  const steps: ReadonlyMap<number, number>[] = [];
  for (let edits = 0; edits <= EDITS_MAX; edits++) {
    steps.push(new Map(reached));
    charge(reached.size * 2 * COST.scan);
    for (let diagonal = -edits; diagonal <= edits; diagonal += 2) {
      const from = previous(reached, diagonal, edits);
      let x = reached.get(from)! + (from < diagonal ? 1 : 0);
      while (x < old.length && x - diagonal < next.length && old[x] === next[x - diagonal]) x++;
      reached.set(diagonal, x);
      if (x >= old.length && x - diagonal >= next.length) return retrace(steps, old, next);
    }
  }
  return [];
}

/** Picks the neighbouring diagonal whose path has advanced furthest. */
function previous(reached: ReadonlyMap<number, number>, diagonal: number, edits: number): number {
  if (diagonal === -edits) return diagonal + 1;
  if (diagonal === edits) return diagonal - 1;
  const [left, right] = [reached.get(diagonal - 1)!, reached.get(diagonal + 1)!];
  return left < right ? diagonal + 1 : diagonal - 1;
}

function retrace(
  steps: readonly ReadonlyMap<number, number>[],
  old: readonly string[],
  next: readonly string[],
): Match[] {
  const matches: Match[] = [];
  let [x, y] = [old.length, next.length];
  for (let edits = steps.length - 1; edits >= 0; edits--) {
    const reached = steps[edits]!;
    const from = previous(reached, x - y, edits);
    const [fromX, fromY] = [reached.get(from)!, reached.get(from)! - from];
    while (x > fromX && y > fromY && x > 0 && y > 0) matches.push([--x, --y]);
    [x, y] = [fromX, fromY];
  }
  return matches.toReversed();
}
