import type { TraceEvent } from '../../../../labs/cluster/kernel/index.ts';
import type { Finding } from '../../checkers/index.ts';
import type { StackedCluster } from '../cluster.ts';
import type { History } from '../history.ts';
import type { AcceptedWrite } from '../write-observer.ts';

export type { Finding } from '../../checkers/index.ts';

/**
 * Observes a run and reports invariant violations. A checker never modifies the cluster and doesn't
 * know which faults were scheduled.
 */
export interface Checker {
  /** Called for every trace event. */
  readonly see?: (event: TraceEvent) => Finding | undefined;
  /** Called for every write that an API server accepts. */
  readonly onWrite?: (write: AcceptedWrite) => Finding | undefined;
  /** Called every 50 ms of virtual time, and before and after each fault. */
  readonly look?: (cluster: StackedCluster) => Finding | undefined;
  /** Called once, after the cluster has recovered. */
  readonly conclude?: (history: History) => Finding | undefined;
}
