import type { Figure } from '../figure.ts';
import { judgePairs, type Pair } from './verdict.ts';

export type Side = keyof Pair;

/**
 * Measures both builds `runs` times, taking turns to go first so that neither gains from its place.
 * If that would fail, it measures twice as many more, because a burst of load can spoil a few pairs
 * but a regression stays.
 */
export async function measurePairs(
  figure: Figure,
  runs: number,
  sample: (side: Side) => number | Promise<number>,
): Promise<Pair[]> {
  const pairs: Pair[] = [];
  const measureUntil = async (count: number): Promise<void> => {
    while (pairs.length < count) {
      const pair = { ours: 0, theirs: 0 };
      const order: Side[] = pairs.length % 2 === 0 ? ['ours', 'theirs'] : ['theirs', 'ours'];
      for (const side of order) pair[side] = await sample(side);
      pairs.push(pair);
    }
  };
  if (figure.isMeasuredOnce) {
    await measureUntil(1);
    return pairs;
  }
  await measureUntil(runs);
  if (judgePairs(figure, pairs).status === 'failed') await measureUntil(3 * runs);
  return pairs;
}
