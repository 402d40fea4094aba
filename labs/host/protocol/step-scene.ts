import type { HistoryEntry } from '../../observers/history/history-shape.ts';
import type { RecordedInput, Scene, Story } from './protocol.ts';

export interface RecordedMoment {
  readonly scene: Scene;
  /** The step's history so far. The first entry is its start, once the solver has set it up. */
  readonly entries: readonly HistoryEntry[];
  readonly inputs: readonly RecordedInput[];
  /** The last frame of the step's key view, if that's an Inside view. */
  readonly story?: Story;
}

/** The cluster after a step. */
export interface StepScene extends Scene {
  /** For a step with a checklist: what each line of its solution sent to the terminal. */
  readonly outputs?: readonly (readonly [line: string, output: string])[];
  /** For a guided step: the end of its key task, with the scene as a patch to this one. */
  readonly keyMoment?: Omit<RecordedMoment, 'scene'> & { readonly scene: unknown };
}
