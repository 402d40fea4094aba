import { expect, test } from 'vitest';
import { WatchHistory } from '../../../labs/cluster/apiserver/watch/history.ts';
import { MINUTE } from '../../../labs/cluster/kernel/index.ts';

test.each([
  { what: 'one change a minute for a day', count: 1_440, bytes: 100, everyUs: MINUTE, kept: 61 },
  { what: 'one change an hour', count: 100, bytes: 100, everyUs: 60 * MINUTE, kept: 16 },
  { what: 'large objects', count: 100, bytes: 1_000_000, everyUs: 0, kept: 8 },
  { what: 'a burst that fits', count: 1_024, bytes: 5_000, everyUs: 0, kept: 1_024 },
  { what: 'a longer burst', count: 1_025, bytes: 5_000, everyUs: 0, kept: 769 },
])(
  'the watch history keeps the last $kept changes, given $what',
  ({ bytes, count, everyUs, kept }) => {
    const history = new WatchHistory<number>();
    const changes = Array.from({ length: count }, (_, at) => at);
    for (const change of changes) history.add(change, bytes, change * everyUs);
    expect(history.changes).toEqual(changes.slice(-kept));
    expect(history.hasDropped).toBe(kept < count);
  },
);
