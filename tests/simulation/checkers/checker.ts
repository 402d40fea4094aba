import type { TraceEvent } from '../../../labs/cluster/kernel/index.ts';
import type { SimulatedCluster } from '../cluster.ts';
import type { History } from '../history.ts';
import type { Rule } from '../violation.ts';

/** A violated invariant, with the details. */
export interface Finding {
  readonly rule: Rule;
  readonly what: string;
}

/**
 * Observes a run and reports invariant violations. A checker never modifies the cluster and doesn't
 * know which faults were scheduled.
 */
export interface Checker {
  /** Called for every trace event. */
  readonly see?: (event: TraceEvent) => Finding | undefined;
  /** Called every 50 ms of virtual time, and before and after each fault. */
  readonly look?: (cluster: SimulatedCluster) => Finding | undefined;
  /** Called once, after the cluster has recovered. */
  readonly conclude?: (cluster: SimulatedCluster, history: History) => Finding | undefined;
}
