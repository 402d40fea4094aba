import type { TraceEvent } from '../../../labs/cluster/kernel/index.ts';
import type { SimulatedCluster } from '../cluster.ts';
import type { Checker } from './checker.ts';

/** Checks that no program dies of an exception, including Raft's internal assertions. */
export function checkPanics(isExcused: (event: TraceEvent) => boolean = () => false): Checker {
  return {
    see(event) {
      const { kind, from, what } = event;
      if (kind !== 'panic' || isExcused(event)) return undefined;
      return { rule: 'no program panics', what: `${from}: ${what}` };
    },
  };
}

/**
 * Recognizes a panic that real etcd has too. A wiped member fetches its ID from a peer, and adopts
 * its old ID if that peer is stale. A leader that is also stale then refers to entries that the
 * member no longer has. The fix is to wipe the member again.
 */
export function isStaleMemberIdPanic({ replacing }: SimulatedCluster, event: TraceEvent): boolean {
  const isReplaced = replacing !== undefined && event.from.startsWith(`${replacing.name}/`);
  return isReplaced && event.what.includes('is out of range [lastIndex(0)]');
}
