/* A figure's experiment as `npm run scenes` records it, so that a page needs no simulator. */
import type { Health } from '../../demos/demo.ts';
import type { Figure } from '../../demos/figure.ts';
import type { BackendState } from '../../observers/clients/client-shape.ts';
import type { ComponentState, EtcdState } from '../../observers/state/state-shape.ts';
import type { DemoRecord, DemoTimeline } from './demo.ts';
import type { LevelChange } from './history.ts';

export type { FigureLayout } from '../../demos/figure.ts';
export type { BackendState };

export interface FigureRecording extends Pick<Figure, 'experiment' | 'goal' | 'layout'> {
  readonly panels: readonly {
    readonly id: string;
    readonly title?: string;
    readonly cluster: string;
  }[];
  /** The label of each control that's a switch. */
  readonly switches: Readonly<Record<string, string>>;
  /** The figure at rest, and then a clip for each action of the experiment. */
  readonly clips: readonly Clip[];
}

/** From an action until nothing changes any more. Times are in playing time, from the action. */
export interface Clip {
  /** Each is the difference from the frame before it in this clip: see scene-patch.ts. */
  readonly frames: readonly { readonly atMs: number; readonly patch: unknown }[];
  readonly requests: readonly FigureRequest[];
  readonly durationMs: number;
  /** The requests of the steady state that follows. They repeat, while the clock stands still. */
  readonly loop: readonly FigureRequest[];
  readonly loopMs: number;
  /** Each panel's run up to the end of this clip. */
  readonly runs: readonly DemoRecord[];
}

export interface FigureRequest {
  readonly atMs: number;
  readonly panel: number;
  /** See `ClientRequest`. */
  readonly hops: readonly string[];
  readonly error?: string;
}

export interface FigureFrame {
  /** With its main point between `**`. */
  readonly text: string;
  /** The multiple of real time. */
  readonly speed: number;
  readonly isGoalMet: boolean;
  readonly panels: readonly PanelFrame[];
}

export interface PanelFrame {
  readonly atUs: number;
  /** The sentence for this panel by itself. */
  readonly text: string;
  /** The load balancer, the API servers and etcd. */
  readonly components: readonly ComponentState[];
  readonly etcd: EtcdState;
  readonly backends: readonly BackendState[];
  /** How kubectl's requests go at this time. */
  readonly health: Health;
  /** Only where time is the point. */
  readonly strip?: Pick<DemoTimeline, 'fromUs' | 'marks'> & {
    readonly changes: readonly LevelChange[];
  };
}
