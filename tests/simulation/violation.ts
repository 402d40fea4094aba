/** The invariants that a cluster must hold under any faults. */
export type Rule =
  | 'one leader per term'
  | 'logs agree up to commit'
  | 'the commit index never decreases'
  | 'acknowledged writes survive'
  | 'reads are linearizable'
  | 'registers are linearizable'
  | 'revisions never decrease'
  | 'leases never expire early'
  | 'watches deliver every event once'
  | 'past revisions never change'
  | 'members converge'
  | 'a healthy leader is not deposed'
  | 'the cluster serves requests again'
  | 'only the Lease holder acts'
  | 'a leader renews its Lease or exits'
  | 'no update is lost'
  | 'rejected writes are not applied'
  | 'reads show what was written'
  | 'resourceVersions never decrease'
  | 'the cluster recovers fully'
  | 'a pod stays on its node'
  | 'desired state is reached'
  | 'orphans are garbage collected'
  | 'a Service routes to its ready pods'
  | 'no IP is allocated twice'
  | 'disruption budgets are respected'
  | 'no object is updated in a hot loop'
  | 'no program panics'
  | 'virtual time advances';

/** A violated invariant, with the virtual time and the details. */
export interface Violation {
  readonly rule: Rule;
  readonly atUs: number;
  readonly what: string;
}
