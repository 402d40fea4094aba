/* What a page shows: one demo, or several side by side. The overview is in index.ts. */
import type { Fact } from '../observers/account/facts.ts';
import type { Demo } from './demo.ts';

export interface Figure extends Pick<Demo, 'goal' | 'id'> {
  /** They get the first one's experiment at the same times, and have the same view. */
  readonly panels: readonly { readonly demo: Demo; readonly title?: string }[];
  /** For several panels. If none is true, the first panel's own sentence describes the figure. */
  readonly phases?: readonly FigurePhase[];
}

/** Like a demo's `Phase`. */
export interface FigurePhase {
  /** The facts of each panel. */
  readonly asserts: readonly (readonly Fact[])[];
  readonly text: string;
  readonly speed?: number;
  readonly isGoal?: true;
}
