/* What the scheduler's other possible placements would lose. See labs/drill/placement/. */
import type { Design } from './design.ts';
import type { Level } from './failures.ts';
import type { WorkloadName } from './workloads.ts';

/**
 * Whether a workload survives every failure of a level: because of its required rules, in every
 * placement that was tried, in some of them, or in none.
 */
export type Survival = 'guaranteed' | 'likely' | 'depends' | 'fails';

/** Why a lost replica isn't replaced. `nodes` covers node affinity, host ports and volumes. */
export type Obstacle = 'room' | 'spread' | 'affinity' | 'toleration' | 'quota' | 'nodes';

/** One placement in which a failure hurts a workload. */
export interface Risk {
  /** The failure's id. */
  readonly failure: string;
  readonly workload: WorkloadName;
  readonly effect: 'down' | 'majority' | 'unreplaced';
  /** Set if the effect is `unreplaced`. */
  readonly obstacle?: Obstacle;
  /** The node of each replica before the failure and any drain. */
  readonly nodes: readonly string[];
  readonly drained?: string;
  readonly lost: readonly string[];
  /** Set if it only happened when other pods had filled a node that would have survived. */
  readonly isCrowded?: true;
}

export interface Exploration {
  /** How many different placements were tried. */
  readonly placements: number;
  readonly risks: readonly Risk[];
  /** By `formatWorkload`. A level is absent if the design has no such failure. */
  readonly survival: Readonly<Record<string, Partial<Record<Level, Survival>>>>;
  /** The budgets that blocked a drain in some placement, as `namespace/name`. */
  readonly blockingBudgets: readonly string[];
  /** If room ran out, the first larger design in which it didn't. */
  readonly larger?: Design;
}
