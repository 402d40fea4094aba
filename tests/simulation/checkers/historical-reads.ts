import type { Lookup } from '../compactor.ts';
import type { Change, History } from '../history.ts';
import type { Checker, Finding } from './checker.ts';

const rule = 'past revisions never change';

/**
 * Checks that a read at a past revision returns the value at that revision, and only fails as
 * compacted if that compaction was requested.
 */
export function checkHistoricalReads(): Checker {
  return { conclude: (_cluster, history) => check(history) };
}

function check({ changes, lookups }: History): Finding | undefined {
  for (const lookup of lookups) {
    const { key, revision, value, isCompacted, compactRevision } = lookup;
    if (isCompacted) {
      if (revision < compactRevision) continue;
      return {
        rule,
        what: `${key} at revision ${revision} was compacted without a request`,
      };
    }
    const was = valueAt(changes, lookup);
    if (was === value) continue;
    const what = `${key} was ${was ?? 'nothing'} at revision ${revision}, later on ${value}`;
    return { rule, what };
  }
  return undefined;
}

function valueAt(changes: readonly Change[], { key, revision }: Lookup): string | undefined {
  return changes.findLast((change) => change.key === key && change.revision <= revision)?.value;
}
