import type { Change, History } from '../history.ts';
import type { Checker, Finding } from './checker.ts';

const rule = 'watches deliver every event once';

/**
 * Checks that a watch delivers each change once and in order, even when it moves between members.
 * The events received during the run must match the final history.
 */
export function checkWatches(): Checker {
  return { conclude: (_cluster, history) => check(history) };
}

function check({ watchEvents, changes }: History): Finding | undefined {
  const remembered = new Map(changes.map((change) => [change.revision, change]));
  const end = changes.at(-1)?.revision ?? 0;
  // A new store is at revision 1, and each change adds one.
  let last = 1;
  for (const change of watchEvents) {
    const { revision } = change;
    if (revision > end) break;
    if (revision !== last + 1) return { rule, what: `${describe(change)} came after ${last}` };
    last = revision;
    const own = remembered.get(revision);
    if (own && describe(own) === describe(change)) continue;
    const what = `${describe(change)} was delivered, expected ${own ? describe(own) : 'nothing'}`;
    return { rule, what };
  }
  return undefined;
}

function describe({ key, value, revision }: Change): string {
  return `${key}=${value} at revision ${revision}`;
}
