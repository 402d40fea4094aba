/**
 * The protocol between a page (or a terminal) and a lab. It's the same for every host.
 *
 * The page sends requests, and the lab sends a stream of replies. Anything that changes the cluster
 * is an `Input`, such as a keystroke, a resize or a fault. The lab records each input with its
 * virtual time, and that record plus the seed is enough to replay a run or move it to another host
 * (see `Recording`). Speed changes and skips aren't inputs, because they don't affect what happens.
 *
 * Messages are plain data, so they can be sent to a Web Worker or over a pipe or socket.
 */
import type { Decision } from '../../cluster/kernel/index.ts';
import type {
  HistoryReply,
  KeepInsideRequest,
  KeptInside,
  LookBackRequest,
  PastReply,
} from './history.ts';
import type { SectionLines } from './lab-file.ts';
import type { SolverProgress } from './solver-progress.ts';
import type { StepResult } from './step-result.ts';
import type { SceneReply } from './scene.ts';
import type { Action } from '../../topology/action.ts';
import type { Fault } from '../../topology/fault.ts';
import type {
  ApiEndpoint,
  HttpChunk,
  HttpRequest,
  HttpClientMessage,
} from '../../topology/gateway-shape.ts';
import type { InsideQuery, Story } from '../../observers/inside/inside-shape.ts';
import type { CommandRoute, CommandTrace } from '../../observers/trace/trace-shape.ts';
import type { RequestBody, RequestRow } from '../../observers/requests/request-shape.ts';
import type { WhyAnswer, WhyQuery } from '../../observers/why/why-shape.ts';
import type { CrashCause, UnloadedReply } from './downloads.ts';
import type { Experiment } from './experiment.ts';
import type { FileReply, FileRequest, WriteFileInput } from './files.ts';
import type { IncidentReply } from './incident.ts';
import type { MarkdownLab } from './lab-file.ts';
import type { LogReply, LogRequest } from './logs.ts';
import type { FollowRequest, ShellsReply } from './shells.ts';

export type { StepResult };
export type { CrashCause } from './downloads.ts';
export type { Fault } from '../../topology/fault.ts';
export type {
  ApiEndpoint,
  HttpChunk,
  HttpRequest,
  HttpClientMessage,
} from '../../topology/gateway-shape.ts';
export type * from '../../observers/inside/inside-shape.ts';
export type * from '../../observers/why/why-shape.ts';
export type * from '../../observers/state/api-server-shape.ts';
export type * from '../../observers/state/operation-shape.ts';
export type * from '../../observers/state/action-shape.ts';
export type * from '../../observers/state/state-shape.ts';
export type { ProfileName } from '../../topology/spec.ts';
export type {
  ApiServerSnapshot,
  ApplicationSnapshot,
  BalancedServer,
  DiskSnapshot,
  EtcdSnapshot,
  ComponentDetails,
  LinkSnapshot,
  MachineSnapshot,
  StaticPodSnapshot,
  RouterSnapshot,
  Scene,
  Traffic,
  UnitSnapshot,
} from '../../observers/scene-shape.ts';
export type {
  CommandRoute,
  CommandTrace,
  HopEffect,
  TraceChanges,
  TraceHop,
} from '../../observers/trace/trace-shape.ts';
export type {
  RequestBody,
  RequestPeer,
  RequestRow,
} from '../../observers/requests/request-shape.ts';

/** Increment this for any change that an older page or lab would misread. */
export const PROTOCOL_VERSION = 10;

/** The limit on recorded inputs, enough for hours of typing. Later inputs work but aren't saved. */
export const INPUTS_KEPT = 10_000;

/** Anything that changes the cluster. A terminal is named after its host. */
export type Input =
  | { readonly type: 'type'; readonly terminal: string; readonly text: string }
  | {
      readonly type: 'resize';
      readonly terminal: string;
      readonly columns: number;
      readonly rows: number;
    }
  | { readonly type: 'fault'; readonly fault: Fault }
  | WriteFileInput
  /** An external client's request to an API server, sent through the workstation. */
  | ({ readonly type: 'http' } & HttpRequest)
  /** More data from that client on an upgraded connection, such as `exec`. */
  | ({ readonly type: 'http-word' } & HttpClientMessage)
  /** The client has abandoned its request. */
  | { readonly type: 'http-cancel'; readonly id: number };

/** An input and its virtual time. It's applied after all other events due at that time. */
export interface RecordedInput {
  readonly atUs: number;
  readonly input: Input;
  /**
   * True if the terminal was at a shell prompt, locally or over ssh. A fault has no terminal, so
   * for a fault this describes the terminal that the reader last typed in.
   */
  readonly isAtPrompt?: true;
  /** The commands that ended between this input and the next. Format 1 has none. */
  readonly results?: readonly CommandResult[];
  /** Outcomes, such as election winners, between this input and the next. Added in format 5. */
  readonly decisions?: readonly Decision[];
  /** Where the reader copied each generated value in this input's lines from. Added in format 5. */
  readonly references?: readonly ValueReference[];
}

/** Where the reader saw a value that they typed or saved. See records/values/. */
export interface ValueReference {
  readonly text: string;
  /**
   * The command that printed the value. Absent if the value was already in the file being saved.
   */
  readonly output?: { readonly terminal: string; readonly input: number };
  /** The words that identify the line on which the value appeared. */
  readonly context: string;
  /** The value's index among all values of the same kind on the lines that match `context`. */
  readonly nth: number;
}

export interface CommandResult {
  readonly machine: string;
  /** The command line, shortened if it is long. */
  readonly line: string;
  readonly code: number;
}

/** A saved command that replayed differently. `code` is missing if it didn't finish. */
export interface Divergence {
  readonly saved: CommandResult;
  readonly code?: number;
}

/** How a replay compares with its record. */
export interface ReplayReport {
  readonly divergence?: Divergence;
  /**
   * The first host or zone that a recorded fault names but this cluster doesn't have. The replay
   * skips such faults.
   */
  readonly missingTarget?: string;
  /** Generated values that were rewritten: see records/values/. */
  readonly replacements: readonly (readonly [typed: string, used: string])[];
  /** The first this many entries of `replacements` are guesses. */
  readonly guesses?: number;
  /** The record predates format 5, and migrating it on the release that saved it failed. */
  readonly isUnmigrated?: true;
}

/**
 * The state of a running lab, apart from its lesson. Replaying it on any host gives the same
 * `traceHash`.
 *
 * `record` starts at input number `since`, `endUs` is the virtual time reached, and `skipUs` is
 * what remains of a skip in progress.
 */
export interface Recording {
  readonly seed: string;
  readonly since: number;
  readonly record: readonly RecordedInput[];
  readonly endUs: number;
  readonly skipUs: number;
  readonly passed: readonly string[];
  readonly solving: SolverProgress;
  readonly traceHash: string;
  /** The lab has had more than `INPUTS_KEPT` inputs. This describes it just before that. */
  readonly isIncomplete?: true;
}

/** A saved run to restore. */
export interface Replay extends Pick<Recording, 'record' | 'endUs'> {
  /** Makes the replay work out which steps had passed, as a rewind must. */
  readonly rechecksSteps?: boolean;
  /** Set if nobody watches the replay, so that it sends only its last scene. */
  readonly isHidden?: boolean;
  /** Set if more follows. The lab replies 'replayed', and then waits for 'extend-replay'. */
  readonly isOpenEnded?: boolean;
  readonly solving?: SolverProgress;
  /** True if another build made the record, so that timing may differ. See replay.ts. */
  readonly isOfOtherBuild?: boolean;
  /**
   * The outcome of migrating a record from before format 5, set by the lab. 'inferred' means that
   * the migration also filled in the commands' exit codes.
   */
  readonly migration?: 'done' | 'inferred' | 'failed';
}

/** Must be the first request. `passed` lists the steps that the reader has already completed. */
export interface OpenRequest {
  readonly type: 'open';
  readonly lesson: string;
  /** The lab itself, if it was read from a Markdown file. */
  readonly file?: MarkdownLab;
  readonly seed?: string;
  readonly passed?: readonly string[];
  /** The `<Step>` markers of a team's page on one of the course's labs. */
  readonly markedSteps?: readonly string[];
  /** The step to start at. Earlier steps are solved first. */
  readonly step?: string;
  /** Command lines to run first, unless there is a replay. */
  readonly script?: readonly Action[];
  /** A saved run to replay before the reader takes over. */
  readonly replay?: Replay;
  /** The initial speed. Defaults to 1. */
  readonly speed?: number;
}

/** Continues an open-ended replay with later inputs. The last part gives the initial speed. */
export interface ExtendReplayRequest extends Pick<OpenRequest, 'speed'> {
  readonly type: 'extend-replay';
  readonly replay: Replay;
}

export type LabRequest =
  | Input
  | OpenRequest
  | ExtendReplayRequest
  | FileRequest
  | FollowRequest
  /** Counts steps as passed without checking them, as after an import of progress. */
  | { readonly type: 'pass'; readonly steps: readonly string[] }
  /** Virtual seconds per second; 0 pauses. */
  | { readonly type: 'speed'; readonly speed: number }
  /** Turns fast-forwarding of waits on or off. By default it's on only while a solution runs. */
  | { readonly type: 'fast-forward'; readonly isOn: boolean }
  /** Runs the simulation ahead by this much virtual time, as fast as possible. */
  | { readonly type: 'skip'; readonly byUs: number }
  /** Restores a step's starting state and, unless `isSetup`, types its solution. */
  | { readonly type: 'solve'; readonly step: string; readonly isSetup?: true }
  /** Types the commands of a Markdown lab's section that has no check. */
  | { readonly type: 'solve-section'; readonly lines: SectionLines }
  /** Whether the diagram is visible. No scenes are sent while it isn't. */
  | { readonly type: 'watch'; readonly isWatching: boolean }
  /** While the inspector is open, a change to a counter, such as a Raft index, sends a scene. */
  | { readonly type: 'inspect'; readonly isOpen: boolean }
  /** The clock stops while the page is hidden, once any wait has finished. */
  | { readonly type: 'visibility'; readonly isHidden: boolean }
  | LogRequest
  | KeepInsideRequest
  | LookBackRequest
  | RequestLogRequest
  /** Asks for the request and response bodies of a row in the Requests pane. */
  | { readonly type: 'ask-body'; readonly row: number }
  /** Arms a trace of the next command, or ends the current trace. */
  | { readonly type: 'trace'; readonly isOn: boolean }
  /** Subscribes to an Inside view or, without a query, closes it. */
  | { readonly type: 'inside'; readonly query?: InsideQuery }
  /** Asks why something is unhealthy. The lab replies once. */
  | { readonly type: 'why'; readonly query: WhyQuery }
  /** Subscribes to the API endpoints for external clients, and disables the idle limit. */
  | { readonly type: 'watch-entrances' }
  /** `since` is the number of inputs that the caller already has. */
  | { readonly type: 'ask-record'; readonly since?: number }
  /** Takes over a run from another host, and replies with 'record'. Pause the clock first. */
  | { readonly type: 'replay'; readonly recording: Recording };

/**
 * Controls the capture of requests between components. With 'kept', they're captured but not sent
 * until the pane is shown again.
 */
export interface RequestLogRequest {
  readonly type: 'wire';
  readonly look: 'shown' | 'kept' | 'off';
  /** Also capture Raft messages between etcd members. */
  readonly hasRaft: boolean;
}

/** The stages of opening a lab, as shown to the reader. */
export type BootState = 'building' | 'booting' | 'preparing' | 'replaying' | 'ready';

export interface ClockState {
  readonly nowUs: number;
  /** How far the calendar has jumped. Absent before the first jump. */
  readonly skippedUs?: number;
  readonly speed: number;
  /** The command line of a program that can't finish because the clock is paused. */
  readonly waiting?: string;
  /** The wait or skip in progress. `untilUs` is the latest time at which it can end, if known. */
  readonly fastForward?: { readonly fromUs: number; readonly untilUs?: number };
  /** True while a skip or a fast speed is still catching up. */
  readonly isBusy: boolean;
  /** The clock has stopped because the lab is unattended. Any input restarts it. */
  readonly isAsleep: boolean;
  readonly sleepCause?: SleepCause;
  /** The clock stands still because nothing is pending. Whatever the reader does restarts it. */
  readonly isResting?: true;
}

/** Which idle limit stopped the clock: see server/idle-limit.ts. */
export type SleepCause = 'real-time' | 'simulated-time' | 'hidden';

export type LabReply =
  | LogReply
  | FileReply
  | ShellsReply
  | IncidentReply
  | { readonly type: 'hello'; readonly version: number }
  | { readonly type: 'boot'; readonly state: BootState }
  /** A heartbeat while the lab boots or waits for a download. */
  | { readonly type: 'loading' }
  /** Sent once the lesson has loaded, with its terminals and the one to show first. */
  | {
      readonly type: 'opened';
      readonly lesson: string;
      readonly seed: string;
      readonly terminals: readonly string[];
      readonly firstTerminal: string;
    }
  | { readonly type: 'output'; readonly terminal: string; readonly text: string }
  /** A command line has just ended, and asked `why` if that's set. A replay reports none. */
  | { readonly type: 'command'; readonly line: string; readonly code: number; why?: WhyQuery }
  /** The last command line of a replay, which *Why?* may still be about. */
  | { readonly type: 'last-command'; readonly line: string; readonly code: number }
  /** A Markdown lab's solution continues in this terminal. */
  | { readonly type: 'solving-in'; readonly terminal: string }
  | SceneReply
  /** Programs that the reader ran have been answered or have failed. Replays report none. */
  | { readonly type: 'routes'; readonly routes: readonly CommandRoute[] }
  | HistoryReply
  | KeptInside
  | PastReply
  | { readonly type: 'steps'; readonly steps: readonly StepResult[] }
  | { readonly type: 'clock'; readonly clock: ClockState }
  | ({ readonly type: 'record' } & Recording)
  /**
   * Sent without a request when the record changes. It replaces all inputs from index `since` on,
   * because the last input keeps growing while the reader types a line.
   */
  | ({ readonly type: 'recorded' } & Omit<Recording, 'skipUs'>)
  /** Replay progress. `inputs` is the number replayed so far. */
  | {
      readonly type: 'replaying';
      readonly inputs: number;
      readonly nowUs: number;
      readonly endUs: number;
    }
  | ({ readonly type: 'replayed' } & ReplayReport)
  /** New and updated rows of the Requests pane, and the inputs they refer to. */
  | {
      readonly type: 'wire';
      readonly rows: readonly RequestRow[];
      readonly inputs: readonly (readonly [number: number, input: Input])[];
    }
  /** `body` is absent if the row has been evicted. */
  | { readonly type: 'body'; readonly row: number; readonly body?: RequestBody }
  /** The trace so far. It's missing once the trace is closed. */
  | { readonly type: 'trace'; readonly trace?: CommandTrace }
  | { readonly type: 'inside'; readonly story: Story }
  | { readonly type: 'why'; readonly answer: WhyAnswer; readonly experiment?: Experiment }
  | { readonly type: 'why-replaying'; readonly nowUs: number; readonly endUs: number }
  /** Part of a response to an external client. */
  | { readonly type: 'http'; readonly piece: HttpChunk }
  | { readonly type: 'entrances'; readonly entrances: readonly ApiEndpoint[] }
  | UnloadedReply
  /** The lab has crashed. The page offers to restart it. */
  | {
      readonly type: 'crash';
      readonly message: string;
      readonly cause?: CrashCause;
      /** Set if a command in a Markdown lab's setup failed: its line, and what it printed. */
      readonly setup?: { readonly line: number; readonly output: string };
    };

/** The page's handle to a running lab, on any host. */
export interface LabConnection {
  send(request: LabRequest): void;
  /** Stops the lab. No replies arrive afterwards. */
  close(): void;
}

/** Starts a lab and passes its replies to `receive`. */
export type LabHost = (receive: (reply: LabReply) => void) => LabConnection;
