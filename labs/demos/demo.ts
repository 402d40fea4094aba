/* What a demo declares. The overview is in index.ts. */
import type { Fact } from '../observers/account/facts.ts';
import type { MonitorName } from '../observers/clients/client-shape.ts';
import type { RaftEvent } from '../observers/inside/inside-shape.ts';
import type { Scene } from '../observers/scene-shape.ts';
import type { Write } from '../observers/trial-shape.ts';
import type { RuleCall, RuleName } from '../rules/index.ts';
import type { Action, HostCommand } from '../topology/action.ts';
import type { DemoView } from './view.ts';

export type { Action, MonitorName };

export interface Demo {
  /** Permanent, because links and embeds use it. */
  readonly id: string;
  /** What to do, in one line. It's for screen readers, print and Present. */
  readonly goal: string;
  /** A playground's name, so that the playground can continue the run. */
  readonly cluster: string;
  /** At least one command or fault, because a link to the playground needs an input to replay. */
  readonly setup: readonly Action[];
  /** One that has a place in the drawing is also drawn there, and can be used at any time. */
  readonly controls: readonly Control[];
  /** What the button does, in order. */
  readonly experiment: readonly Move[];
  readonly draws: DemoView;
  /**
   * The rule that stands beside the picture. Once the reader has edited it, the button goes round
   * the moves of `trial`, which start from the cluster at rest and can be repeated.
   */
  readonly rule?: { readonly name: RuleName; readonly trial: readonly Move[] };
  /** Goes with `rule`. */
  readonly measures?: Measures;
  /** Of the steps of etcd's Inside view, only these are shown, and the last. */
  readonly keySteps?: readonly RaftEvent[];
  /** The clients that keep sending requests. Only a demo with a clock can have any. */
  readonly monitors?: readonly MonitorName[];
  /** Only where time is the point: the monitor whose results are drawn as a strip. */
  readonly strip?: 'api' | 'app';
  /** The first one that's true describes the cluster. If none is, the general sentence does. */
  readonly phases: readonly Phase[];
}

export interface Measures {
  /** Whether a call of the rule is about what the picture shows, given the last one that was. */
  readonly isShown: (call: RuleCall, previous: RuleCall | undefined) => boolean;
  /** The etcd key that the demo's writes go to. */
  readonly key?: string;
}

export interface Move {
  /** The ids of the controls that it uses. */
  readonly uses: readonly string[];
  /** With `code` in backticks. */
  readonly label: string;
}

/** What a control does. A `sleep` takes no time on the screen, unlike a `Pause`. */
export type ControlAction = Action | WriteAction | Pause;

/** A command whose result is drawn beside the person who runs it. */
export interface WriteAction extends HostCommand, Pick<Write, 'field' | 'value' | 'writer'> {}

/** A wait that the reader watches. The next control skips it, but not the actions after it. */
export interface Pause {
  readonly pauseSeconds: number;
}

export type Control = Switch | Button;

export interface Switch {
  /** The switch is drawn on the host or zone of this name, if there is one. */
  readonly id: string;
  readonly label: string;
  /** True if the setup has switched it off. */
  readonly startsOff?: true;
  readonly off: Actions;
  readonly on: Actions;
}

export interface Button {
  readonly id: string;
  /** With `code` in backticks. */
  readonly label: string;
  readonly press: Actions;
  /** What the drawing then says that you did, if you send no other requests. */
  readonly deed?: string;
  /** It's always enabled without this. */
  readonly isEnabled?: (state: DemoState) => boolean;
}

export type Actions = readonly ControlAction[] | ((state: DemoState) => readonly ControlAction[]);

export function listActions(actions: Actions, state: DemoState): readonly ControlAction[] {
  return typeof actions === 'function' ? actions(state) : actions;
}

export interface Phase {
  /** What the reader has done. It can't see the cluster, so it's no substitute for a fact. */
  readonly after?: (moves: Moves) => boolean;
  /** All that the text says about the cluster. A monitor that isn't mentioned has to work. */
  readonly asserts: readonly Fact[];
  /** With its point between `**`, and `code` in backticks. It follows a view's last step. */
  readonly text: string | ((scene: Scene) => string);
  /** Set while the cluster waits for a timer: how much faster than real time to play. */
  readonly speed?: number;
  /** Names the start of this phase in a list of times. */
  readonly milestone?: string;
  /** The cluster never comes to rest like this, so a clip ends once the sentence has settled. */
  readonly isEndless?: true;
  readonly isGoal?: true;
}

export interface Moves {
  /** The ids of the switches that are off. */
  readonly off: readonly string[];
  /** The ids of the controls that were used, oldest first. */
  readonly used: readonly string[];
  /** Whether a command of the latest control failed. */
  readonly hasFailed: boolean;
  /** Since the latest control was used. */
  readonly seconds: number;
}

export interface DemoState extends Moves {
  readonly scene: Scene;
}
