import type { Process } from '../../../labs/cluster/kernel/index.ts';
import type { Checker } from './checker.ts';

/** Checks that a member's commit and applied indexes never decrease while its process runs. */
export function checkCommitIndex(): Checker {
  const last = new WeakMap<Process, { readonly commit: number; readonly applied: number }>();
  return {
    look(cluster) {
      for (const machine of cluster.members) {
        const process = cluster.processOf(machine);
        const view = cluster.viewOf(machine);
        if (process === undefined || view === undefined) continue;
        const { commitIndex: commit, appliedIndex: applied } = view;
        const before = last.get(process);
        if (before && (commit < before.commit || applied < before.applied)) {
          const was = `${before.commit} (applied ${before.applied})`;
          const what = `${machine.name} went back from ${was} to ${commit} (applied ${applied})`;
          return { rule: 'the commit index never decreases', what };
        }
        last.set(process, { commit, applied });
      }
      return undefined;
    },
  };
}
