import type { SimulatedCluster } from '../cluster.ts';
import { checkAcknowledgedWrites } from './acknowledged-writes.ts';
import { checkAgreement } from './agreement.ts';
import type { Checker } from './checker.ts';
import { checkCommitIndex } from './commit-index.ts';
import { checkHealthyLeader } from './healthy-leader.ts';
import { checkLeases } from './leases.ts';
import { checkLinearizability } from './linearizability.ts';
import { checkLinearizableReads } from './linearizable-reads.ts';
import { checkLogAgreement } from './log-agreement.ts';
import { checkOneLeader } from './one-leader.ts';
import { checkPanics, isStaleMemberIdPanic } from './panics.ts';
import { checkHistoricalReads } from './historical-reads.ts';
import { checkWatches } from './watches.ts';

export type { Checker, Finding } from './checker.ts';

/** Creates the checkers for one run. Those with the most informative findings come first. */
export function makeCheckers(cluster: SimulatedCluster): Checker[] {
  return [
    checkOneLeader(),
    checkLogAgreement(),
    checkCommitIndex(),
    checkHealthyLeader(),
    checkPanics((event) => isStaleMemberIdPanic(cluster, event)),
    checkWatches(),
    checkAcknowledgedWrites(),
    checkLinearizableReads(),
    checkLinearizability(),
    checkLeases(),
    checkHistoricalReads(),
    checkAgreement(),
  ];
}
