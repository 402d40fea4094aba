/* What a figure shows, and its experiment as `npm run scenes` records it. */
import type { Demo, MonitorName, Move } from '../../demos/demo.ts';
import type { DemoView, StepView, TrafficLayout, TrafficView } from '../../demos/view.ts';
import type { Verdict } from '../../observers/account/verdict.ts';
import type { BackendState, ClientRequest, Path } from '../../observers/clients/client-shape.ts';
import type { ComponentState, EtcdState, PodState } from '../../observers/state/state-shape.ts';
import type { ProgramState } from '../../observers/state/state-shape.ts';
import type { Copy, Write } from '../../observers/trial-shape.ts';
import type { RuleName, RuleProblem } from '../../rules/index.ts';
import type { LevelChange, Mark } from './history.ts';
import type { CommandTrace, MachineSnapshot, Recording, Scene, Story } from './protocol.ts';

export type { BackendState, DemoView, Move, Path, StepView, TrafficLayout, TrafficView, Verdict };

export interface FigureRecording extends Pick<Demo, 'draws' | 'experiment' | 'goal' | 'rule'> {
  readonly panels: readonly {
    readonly id: string;
    readonly title?: string;
    readonly cluster: string;
  }[];
  readonly controls: readonly FigureControl[];
  /** The figure at rest, and then a clip for each move of the experiment. */
  readonly clips: readonly Clip[];
  /** The experiment ends where it began, so the button can go straight on to its first move. */
  readonly isCyclic: boolean;
}

export interface FigureControl {
  readonly id: string;
  readonly label: string;
  readonly isSwitch: boolean;
}

/** From a move until nothing changes any more. Times are in playing time, from the move. */
export interface Clip {
  /** Each is the difference from the frame before it in this clip: see scene-patch.ts. */
  readonly frames: readonly { readonly atMs: number; readonly patch: unknown }[];
  readonly requests: readonly FigureRequest[];
  readonly durationMs: number;
  /** The requests of the steady state that follows. They repeat, while the clock stands still. */
  readonly loop: readonly FigureRequest[];
  readonly loopMs: number;
  /** Every use of a control so far, in the first panel. */
  readonly uses: readonly DemoUse[];
  /** Each panel's run up to the end of this clip. */
  readonly runs: readonly DemoRecord[];
}

export interface DemoUse {
  readonly id: string;
  readonly atUs: number;
  /** The rule's new text, if `id` is `EDIT_RULE`. */
  readonly source?: string;
}

/** The control of a figure with a rule that saves the reader's own text. */
export const EDIT_RULE = 'edit-rule';

/** What the playground needs to continue a run. */
export type DemoRecord = Pick<Recording, 'endUs' | 'record' | 'seed'>;

export interface FigureRequest extends Omit<ClientRequest, 'sentUs'> {
  readonly atMs: number;
  readonly panel: number;
}

export interface FigureFrame {
  /** With its main point between `**`. */
  readonly text: string;
  /** The multiple of real time. */
  readonly speed: number;
  readonly isGoalMet: boolean;
  /** The ids of the switches that are off, and of the buttons that can't be used. */
  readonly off: readonly string[];
  /** Empty for a view with steps. */
  readonly panels: readonly PanelFrame[];
  readonly step?: StepFrame;
  readonly rule?: FigureRule;
}

export interface FigureRule {
  readonly name: RuleName;
  /** The text of its file, if that isn't the original. */
  readonly source?: string;
  /** The latest call, unless it is outdated, as `quorum(3) → 2`. Its line counts from 1. */
  readonly call?: { readonly text: string; readonly line: number };
  readonly problem?: RuleProblem;
}

export interface StepFrame {
  readonly atUs: number;
  /** Among the story's frames or the trace's hops. */
  readonly index: number;
  readonly story?: Story;
  readonly trace?: Pick<CommandTrace, 'changes' | 'hops'> & { readonly scene: Scene };
}

/** It has only what its view draws, so that nothing else counts as a change. */
export interface PanelFrame {
  readonly atUs: number;
  /** The sentence for this panel by itself. */
  readonly text: string;
  readonly hosts: readonly FigureHost[];
  readonly components: readonly ComponentState[];
  readonly etcd: EtcdState;
  readonly backends: readonly BackendState[];
  /** How each client's requests go at this time. */
  readonly verdicts: Readonly<Partial<Record<MonitorName, Verdict>>>;
  /** The app's, oldest first. One that only a stale rule remembers has the status `Deleted`. */
  readonly pods?: readonly FigurePod[];
  /** The pod IPs in the rules of the node that users' requests enter through. */
  readonly rules?: readonly string[];
  /** The last thing that you did with `kubectl`. */
  readonly deed?: string;
  readonly wantedPods?: number;
  readonly dnsPods?: number;
  readonly operator?: FigureOperator;
  readonly lease?: { readonly holder: string; readonly expiryUs?: number };
  readonly trial?: FigureTrial;
  readonly strip?: FigureStrip;
  readonly milestones?: readonly { readonly label: string; readonly seconds?: number }[];
}

/** What a rule has led to since the latest control was used. */
export interface FigureTrial {
  readonly copies?: readonly Copy[];
  readonly writes?: readonly (Write & { readonly isLost: boolean })[];
  readonly isCut?: boolean;
  /** The version that the latest update was compared with, once that update has replaced it. */
  readonly replacedVersion?: string;
  /** How long the node controller thinks that a node has been silent, while it's still Ready. */
  readonly silence?: { readonly node: string; readonly seconds: number };
  /** How long after losing power a node was marked NotReady. */
  readonly detection?: { readonly node: string; readonly seconds: number };
  /** For how long no controller manager has been leading, or was before a standby took over. */
  readonly vacancy?: { readonly seconds: number; readonly isOver: boolean };
  /** The node of a pod that gets users' requests, and answers them with errors. */
  readonly failingNode?: string;
  /** The Deployment's replicas. */
  readonly wanted?: number;
  readonly stages?: Readonly<Record<PodStage, number>>;
  /** By host, what the layout is about: created pods, rejected pods or false alarms. */
  readonly counts?: Readonly<Record<string, number>>;
  /** How many of the created pods have been deleted again. */
  readonly deleted?: number;
  readonly workers?: readonly FigureWorker[];
  readonly restarts?: FigureRestarts;
}

/** A pod is 'waiting' for a node. */
export type PodStage = 'ready' | 'starting' | 'waiting';

export interface FigureWorker {
  readonly name: string;
  /** Its allocatable CPU. */
  readonly millicores: number;
  /** The app's pods that are running on it. */
  readonly pods: number;
}

/** Times are in seconds from the start of a trial. */
export interface FigureRestarts {
  readonly pod?: 'starting' | 'crashing';
  /** How long they've been counted. */
  readonly seconds: number;
  /** How many there were in each second that had any. */
  readonly counts: Readonly<Record<string, number>>;
  /** The same for the trial before. */
  readonly earlier: Readonly<Record<string, number>>;
}

export interface FigureOperator extends Pick<ProgramState, 'name' | 'status'> {
  readonly website?: { readonly name: string; readonly desired: number };
  readonly deployment?: { readonly name: string; readonly desired: number; readonly ready: number };
}

export interface FigureHost extends Pick<MachineSnapshot, 'isOn' | 'name' | 'role' | 'zone'> {
  /** As the API lists it. */
  readonly isNotReady?: true;
  /** Its last heartbeat, once the next one is overdue. */
  readonly silentSinceUs?: number;
}

export interface FigurePod extends Pick<
  PodState,
  'evictionUs' | 'ip' | 'isEvicted' | 'isReady' | 'isRunning' | 'node' | 'restarts' | 'status'
> {
  /** Without a generated suffix. */
  readonly name: string;
  /** It was created during the experiment. */
  readonly isNew: boolean;
}

export interface FigureStrip {
  readonly monitor: 'api' | 'app';
  readonly fromUs: number;
  /** A switch is a `fault`, a button is a `command`, and a milestone is an `event`. */
  readonly marks: readonly Mark[];
  readonly changes: readonly LevelChange[];
}
