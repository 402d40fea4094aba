/* What the simulation of one failure found. Sentences have `code` in backticks. */
import type { Condition } from '../observers/account/components.ts';
import type { MemberCount } from '../observers/account/obstacle-shape.ts';
import type { ComponentName } from '../observers/state/state-shape.ts';
import type { Design } from './design.ts';
import type { Exploration } from './exploration.ts';
import type { Failure } from './failures.ts';
import type { Unjudged, WorkloadName, Workloads } from './workloads.ts';

/** What a client outside the cluster saw of its reads, or of its writes. */
export interface ApiImpact {
  /** `interrupted`: some requests failed or stalled, but only for a while. */
  readonly verdict: 'ok' | 'interrupted' | 'down';
  /** From the failure until new requests worked. Zero unless it's `interrupted`. */
  readonly seconds: number;
}

export interface WorkloadImpact {
  readonly workload: WorkloadName;
  /** The worst that happened: no replica served, fewer than a majority did, or some were lost. */
  readonly effect: 'down' | 'majority' | 'degraded';
  /** How long that lasted. Absent if it lasts until someone repairs the failure. */
  readonly seconds?: number;
  /** Set if it lasts for as long as a drained node stays cordoned, whatever `seconds` was. */
  readonly isUntilUncordoned?: true;
  /** Set if replacements stayed Pending because no remaining node has the CPU or memory. */
  readonly hasNoRoom?: true;
  readonly why: string;
}

export interface BlockedDrain {
  readonly node: string;
  /** The PodDisruptionBudget, as `namespace/name`. */
  readonly budget: string;
  readonly why: string;
  readonly advice: string;
}

/** A workload before any failure. */
export interface HealthyWorkload {
  readonly workload: WorkloadName;
  readonly desired: number;
  /** The node of each ready replica. */
  readonly nodes: readonly string[];
}

/** The cluster before the failure. It's the same for every failure of a drill. */
export interface Baseline {
  readonly judged: readonly HealthyWorkload[];
  /** Workloads that were refused, never became ready, or can't be judged on this design. */
  readonly unjudged: readonly Unjudged[];
}

/** What was still wrong on the hosts that have power, once the cluster had settled. */
export interface Damage {
  readonly components: readonly {
    readonly host: string;
    readonly name: ComponentName;
    readonly condition: Condition;
  }[];
  readonly etcd: MemberCount;
  /** The API servers that each load balancer considers healthy. */
  readonly rotations: readonly { readonly host: string; readonly backends: readonly string[] }[];
}

export interface FailureResult {
  readonly failure: Failure;
  /** The hosts that were powered off. */
  readonly lost: readonly string[];
  readonly reads: ApiImpact;
  readonly writes: ApiImpact;
  /** Why the API survived or didn't. It also names the worst affected workload. */
  readonly why: string;
  readonly damage: Damage;
  /** Only those that were affected, worst first. */
  readonly workloads: readonly WorkloadImpact[];
  readonly blockedDrains: readonly BlockedDrain[];
  /** The commands that bring a lab to this moment, once its workloads run. See lab-file.ts. */
  readonly commands: readonly string[];
  readonly baseline: Baseline;
  /** It covers the whole drill, so only the first failure's result has it. */
  readonly exploration?: Exploration;
}

/** A drill, which may be unfinished: compare `results` with `failuresOf`. */
export interface Drill {
  readonly design: Design;
  readonly workloads?: Workloads;
  readonly results: readonly FailureResult[];
  /** The ids of the findings that `--accept` names. */
  readonly accepted?: readonly string[];
}
