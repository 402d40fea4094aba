/* What a recorded figure declares. The overview is in index.ts. */
import type { Demo, DemoState } from './demo.ts';

export interface Figure {
  /** Permanent, because links and embeds use it. */
  readonly id: string;
  /** What to do, in one line. It's for screen readers, print and Present. */
  readonly goal: string;
  readonly layout: FigureLayout;
  /** The clusters, which get the same actions at the same times. */
  readonly panels: readonly { readonly demo: Demo; readonly title?: string }[];
  /** What the button does, in order. It must end where it began, so that it can be repeated. */
  readonly experiment: readonly { readonly control: string; readonly label: string }[];
  /** For several panels. Otherwise, the demo's own phases describe the figure. */
  readonly phases?: readonly FigurePhase[];
}

/** `balancer` draws the API servers and their health checks, and `etcd` where the members run. */
export type FigureLayout = 'balancer' | 'etcd';

/** Like a demo's `Phase`. It gets the state of each panel. */
export interface FigurePhase {
  readonly when: (...states: DemoState[]) => boolean;
  readonly text: string;
  readonly speed?: number;
  readonly isGoal?: true;
}
