/**
 * A stable merge sort, used instead of `Array.sort` for two reasons. The built-in sort can't be
 * interrupted. It also makes different comparisons in different browsers, so a replayed session
 * would count a different amount of CPU work.
 */
import { pace, type Task } from '../cluster/kernel/index.ts';

type Compare<T> = (a: T, b: T) => number;

const COMPARISONS_PER_PAUSE = 256;

export function sortStable<T>(items: readonly T[], compare: Compare<T>): T[] {
  const steps = sortInSteps(items, compare);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** @param cost Work units per comparison. */
export function* sortPaced<T>(items: readonly T[], compare: Compare<T>, cost: number): Task<T[]> {
  const steps = sortInSteps(items, compare);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    yield* pace(COMPARISONS_PER_PAUSE * cost);
  }
}

function* sortInSteps<T>(items: readonly T[], compare: Compare<T>): Generator<void, T[]> {
  const sorted = [...items];
  let comparisons = 0;
  for (let width = 1; width < sorted.length; width *= 2) {
    for (let middle = width; middle < sorted.length; middle += 2 * width) {
      if (++comparisons % COMPARISONS_PER_PAUSE === 0) yield;
      if (compare(sorted[middle - 1]!, sorted[middle]!) <= 0) continue;
      const left = sorted.slice(middle - width, middle);
      const end = Math.min(middle + width, sorted.length);
      let right = middle;
      for (let to = middle - width, at = 0; at < width; to++) {
        if (right < end && ++comparisons % COMPARISONS_PER_PAUSE === 0) yield;
        const takesRight = right < end && compare(left[at]!, sorted[right]!) > 0;
        sorted[to] = takesRight ? sorted[right++]! : left[at++]!;
      }
    }
  }
  return sorted;
}
