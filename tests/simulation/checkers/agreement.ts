import type { Checker } from './checker.ts';

/** Checks that all members reach the same revision after the cluster has recovered. */
export function checkAgreement(): Checker {
  return {
    conclude(cluster, { changes }) {
      const newest = Math.max(...cluster.members.map((one) => cluster.viewOf(one)?.revision ?? 0));
      const received = changes.at(-1)?.revision ?? 1;
      for (const machine of cluster.members) {
        const revision = cluster.viewOf(machine)?.revision ?? 0;
        if (revision === newest && revision >= received) continue;
        const what = `${machine.name} is at revision ${revision}, others at ${newest}`;
        return { rule: 'members converge', what };
      }
      return undefined;
    },
  };
}
