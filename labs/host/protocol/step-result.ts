/** A step's status. `why` tells the reader what is still missing. */
export interface StepResult {
  readonly id: string;
  /** 'current' is the first step that hasn't passed and isn't optional. */
  readonly state: 'passed' | 'current' | 'later';
  readonly why?: string;
  /** Set if the step is unfinished, but the lab is complete without it. */
  readonly isOptional?: true;
  /** The unfinished step that must pass before this later step is checked. */
  readonly waitsFor?: string;
  /** For a checklist that's open or being retried: how many of its tasks are done. */
  readonly tasksDone?: number;
  /** When each task was done in this run. Absent if none was. */
  readonly tasksDoneUs?: readonly number[];
  /**
   * When this run showed the step's point: see ../key-moment/. A point that asserts facts has it
   * from the first tick on, with `isShownNow`, and without `atUs` if the facts never held.
   */
  readonly keyMoment?: { readonly atUs?: number; readonly isShownNow?: boolean };
  /** Set if the checklist's current task only needs time to pass. */
  readonly isWaiting?: true;
  /** Set if the cluster isn't in the state that the step needs. */
  readonly needsSetup?: true;
  /** The setup that the reader asked for. It's 'done' until their next input or task. */
  readonly setup?: 'running' | 'done';
}
