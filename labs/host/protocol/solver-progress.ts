import type { Action } from '../../topology/action.ts';

/** The solver's progress on a step: see solver.ts. */
export interface SolverProgress {
  /** Absent if no step is being solved. */
  readonly step?: string;
  /** Set if the solver stops at the step's starting state. */
  readonly isSetup?: true;
  /** The cluster has reached the step's starting state. */
  readonly isStarted: boolean;
  /** The solution's actions that have yet to be played. */
  readonly lines: readonly Action[];
  /** How many times each action has been tried. */
  readonly tries: readonly (readonly [what: string, times: number])[];
  /** The terminal that is running the solver's last command. */
  readonly busy?: string;
}
