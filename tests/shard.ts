import { expect } from 'vitest';
import { parseShard } from '../scripts/test/runner/shards.ts';

/**
 * The cases that this worker runs. Calling it in a test file lets the test commands split that file
 * by its recorded time. Tests that don't go through it run in every shard, so keep those cheap.
 */
export function inShard<T>(cases: readonly T[], path = expect.getState().testPath ?? ''): T[] {
  const { count, number } = parseShard(path);
  return cases.filter((_, at) => at % count === number - 1);
}
