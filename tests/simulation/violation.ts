/** The invariants that a cluster must hold under any faults. */
export type Rule =
  | 'one leader per term'
  | 'logs agree up to commit'
  | 'commit never goes back'
  | 'acknowledged writes survive'
  | 'reads are linearizable'
  | 'registers are linearizable'
  | 'revisions never go back'
  | 'leases last'
  | 'watches tell all once'
  | 'the past stays as it was'
  | 'members agree in the end'
  | 'a healthy leader stays'
  | 'the cluster serves again'
  | 'one holder of a Lease acts'
  | 'a leader renews or ends'
  | 'no update is lost'
  | 'refused writes do not happen'
  | 'reads show what was written'
  | 'resourceVersions never go back'
  | 'all is whole again'
  | 'a pod stays on its node'
  | 'desired state is reached'
  | 'what has lost its owner goes'
  | 'a Service leads to its ready pods'
  | 'no address is given twice'
  | 'budgets are kept'
  | 'an object is not written without end'
  | 'no program panics'
  | 'time goes on';

/** A violated invariant, with the virtual time and the details. */
export interface Violation {
  readonly rule: Rule;
  readonly atUs: number;
  readonly what: string;
}
