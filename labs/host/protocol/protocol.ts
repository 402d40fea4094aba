/**
 * The protocol between a page (or a terminal) and a lab, the same for every host.
 *
 * The page sends requests; the lab answers with a stream of replies. What changes the cluster is an
 * `Input`: a key typed, a window resized, a fault. The lab records each input with the virtual time
 * at which it fell, and that record, with the seed, is all it takes to play a run again. Speed and
 * skipping are not inputs: they say how fast time passes, not what happens in it.
 * With the record a lab can also move from one host to another while it runs: see `Recording`.
 *
 * Messages are plain values, so they cross a Web Worker's boundary, a pipe, or a socket alike.
 */
import type { Decision } from '../../cluster/kernel/index.ts';
import type { SceneReply } from './scene.ts';
import type { Fault } from '../../topology/fault.ts';
import type { Entrance, HttpPiece, HttpRequest, HttpWord } from '../../topology/gateway-shape.ts';
import type { CommandTrace } from '../../topology/trace/trace-shape.ts';
import type { WireBody, WireRow } from '../../topology/wire/wire-shape.ts';
import type { FileReply, FileRequest, WriteFileInput } from './files.ts';
import type { IncidentReply } from './incident.ts';
import type { LogReply, LogRequest } from './logs.ts';

export type { Fault } from '../../topology/fault.ts';
export type { Entrance, HttpPiece, HttpRequest, HttpWord } from '../../topology/gateway-shape.ts';
export type * from '../../topology/state/state-shape.ts';
export type { ProfileName } from '../../topology/spec.ts';
export type {
  SeenApiServer,
  SeenApplication,
  BalancedServer,
  SeenDisk,
  SeenEtcd,
  Insight,
  SeenLink,
  SeenMachine,
  SeenPod,
  SeenRouter,
  Scene,
  Traffic,
  SeenUnit,
} from '../../topology/scene-shape.ts';
export type {
  CommandTrace,
  HopEffect,
  TraceChanges,
  TraceHop,
} from '../../topology/trace/trace-shape.ts';
export type { WireBody, WireEnd, WireRow } from '../../topology/wire/wire-shape.ts';

/** Raised with every change that an older page or lab would misread. */
export const PROTOCOL_VERSION = 8;

/** How many inputs a record holds: hours of typing. The lab goes on, what comes later is lost. */
export const INPUTS_KEPT = 10_000;

/** What changes the cluster. A terminal is named after its machine. */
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
  /** A client outside asks an API server, through the workstation. */
  | ({ readonly type: 'http' } & HttpRequest)
  /** It goes on in a conversation. */
  | ({ readonly type: 'http-word' } & HttpWord)
  /** It no longer waits for the answer. */
  | { readonly type: 'http-cancel'; readonly id: number };

/** An input, and when it fell: after all else that is due then. Units: virtual time. */
export interface RecordedInput {
  readonly atUs: number;
  readonly input: Input;
  /**
   * A prompt waited, here or over ssh: in the terminal typed into, or for a fault in the one that
   * was typed into last.
   */
  readonly isAtPrompt?: true;
  /** The commands that ended between this input and the next. Format 1 has none. */
  readonly results?: readonly CommandResult[];
  /** What the cluster decided between this input and the next. Added in format 5. */
  readonly decisions?: readonly Decision[];
  /** The generated values in the lines that this input finishes. Added in format 5. */
  readonly references?: readonly ValueReference[];
}

/** Where the reader saw a value that they typed or saved. See records/values/. */
export interface ValueReference {
  readonly text: string;
  /** The terminal and the input whose command printed it. If missing, it was in the saved file. */
  readonly output?: { readonly terminal: string; readonly input: number };
  /** The words that identify its line. */
  readonly context: string;
  /** Its index among the values of its kind on such lines. */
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
  /** The first host or zone that a fault named and this cluster lacks. Such faults are skipped. */
  readonly missingTarget?: string;
  /** Generated values that were rewritten: see records/values/. */
  readonly replacements: readonly (readonly [typed: string, used: string])[];
  /** How many of those, from the first on, are guesses. */
  readonly guesses?: number;
  /** The record predates format 5, and the release that saved it couldn't run it here. */
  readonly isUnmigrated?: true;
}

/** A step that is being solved: see solver.ts. */
export interface Solving {
  /** Missing where none is. */
  readonly step?: string;
  /** The state that the step starts from is reached. */
  readonly isStarted: boolean;
  /** What is left of the printed solution. */
  readonly lines: readonly (string | Fault)[];
  /** How often each thing was tried. */
  readonly tries: readonly (readonly [what: string, times: number])[];
  /** The terminal that runs what was typed last. */
  readonly busy?: string;
}

/**
 * All that makes a running lab what it is, but its lesson: whoever replays it has the same lab.
 *
 * Shape:   `record` begins with input number `since`; `endUs` is how far the lab had come; `skipUs`
 *          is what a skip under way still had to pass
 * Keeps:   the same `traceHash` wherever it is replayed
 */
export interface Recording {
  readonly seed: string;
  readonly since: number;
  readonly record: readonly RecordedInput[];
  readonly endUs: number;
  readonly skipUs: number;
  readonly passed: readonly string[];
  readonly solving: Solving;
  readonly traceHash: string;
  /** The lab has had more than `INPUTS_KEPT` inputs. This describes it just before that. */
  readonly isIncomplete?: true;
}

/** What a lab has become before, for one that comes back. */
export interface Replay extends Pick<Recording, 'record' | 'endUs'> {
  /** Set for a rewind, which works out again which steps had passed by then. */
  readonly rechecksSteps?: boolean;
  readonly solving?: Solving;
  /** Another build of the lab recorded it, in which the same may take longer: see replay.ts */
  readonly isOfOtherBuild?: boolean;
  /** Set by the lab for a record from before format 5. 'inferred': it also supplied the results. */
  readonly migration?: 'done' | 'inferred' | 'failed';
}

/** Must come first. `passed` names the steps that the reader has done before. */
export interface OpenRequest {
  readonly type: 'open';
  readonly lesson: string;
  readonly seed?: string;
  readonly passed?: readonly string[];
  /** A step to begin with: those before it are done first. */
  readonly step?: string;
  /** Command lines to run first, unless there is a replay. */
  readonly script?: readonly string[];
  /** What to play before the reader takes over. */
  readonly replay?: Replay;
  /** How fast time passes from the start; 1 where left out. */
  readonly speed?: number;
}

export type LabRequest =
  | Input
  | OpenRequest
  | FileRequest
  /** Virtual seconds per second; 0 pauses. */
  | { readonly type: 'speed'; readonly speed: number }
  /** Whether waits are fast-forwarded. Until this is sent, only those of solutions are. */
  | { readonly type: 'fast-forward'; readonly isOn: boolean }
  /** Lets virtual time jump ahead, running all that happens in it. */
  | { readonly type: 'skip'; readonly byUs: number }
  /** Types a step's solution into the terminal, as a reader would. */
  | { readonly type: 'solve'; readonly step: string }
  /** Whether anybody looks at the picture: without, no scenes are sent. */
  | { readonly type: 'watch'; readonly isWatching: boolean }
  /** The clock stops while the page is hidden, once any wait has finished. */
  | { readonly type: 'visibility'; readonly isHidden: boolean }
  | LogRequest
  | WireRequest
  /** What the two sides of one row of the wire have said. */
  | { readonly type: 'ask-body'; readonly row: number }
  /** Arms a trace of the next command, or ends the current trace. */
  | { readonly type: 'trace'; readonly isOn: boolean }
  /** Clients outside are led to the API servers: says how each can be reached, and stays awake. */
  | { readonly type: 'watch-entrances' }
  /** `since` is how many inputs are known already. */
  | { readonly type: 'ask-record'; readonly since?: number }
  /** Goes on where another host has come to, and answers with 'record'. Time should stand still. */
  | { readonly type: 'replay'; readonly recording: Recording };

/**
 * Whether anybody looks at what passes between the parts of the cluster. 'kept' is for who will
 * come back: nothing is sent meanwhile.
 */
export interface WireRequest {
  readonly type: 'wire';
  readonly look: 'shown' | 'kept' | 'off';
  /** What the members of etcd tell each other, too. */
  readonly hasRaft: boolean;
}

/** Where a step stands. `why` says what is still missing, for the reader. */
export interface StepResult {
  readonly id: string;
  /** 'current' is the first step that hasn't passed. */
  readonly state: 'passed' | 'current' | 'later';
  readonly why?: string;
  /** For a later step that isn't checked yet: the unfinished step that it needs. */
  readonly waitsFor?: string;
  /** For an unfinished step with a checklist: how many of its tasks are done. */
  readonly tasksDone?: number;
}

/** How far opening a lab has come, named for readers. */
export type BootState = 'building' | 'booting' | 'preparing' | 'replaying' | 'ready';

export interface ClockState {
  readonly nowUs: number;
  /** How far the calendar has jumped. Absent before the first jump. */
  readonly skippedUs?: number;
  readonly speed: number;
  /** A program that waits for time to pass, where time is paused: its command line. */
  readonly waiting?: string;
  /** The wait or skip in progress. `untilUs` is its latest end, if that is known. */
  readonly fastForward?: { readonly fromUs: number; readonly untilUs?: number };
  /** True while a skip or a fast speed is still catching up. */
  readonly isBusy: boolean;
  /** The clock has stopped because the lab is unattended. Any input restarts it. */
  readonly isAsleep: boolean;
  readonly sleepCause?: SleepCause;
}

/** Which idle limit stopped the clock: see server/idle-limit.ts. */
export type SleepCause = 'real-time' | 'simulated-time' | 'hidden';

export type LabReply =
  | LogReply
  | FileReply
  | IncidentReply
  | { readonly type: 'hello'; readonly version: number }
  | { readonly type: 'boot'; readonly state: BootState }
  /** A sign of life while the lab boots or waits for a download. */
  | { readonly type: 'loading' }
  /** The lesson is known: which terminals there are, and which one is shown first. */
  | {
      readonly type: 'opened';
      readonly lesson: string;
      readonly seed: string;
      readonly terminals: readonly string[];
      readonly firstTerminal: string;
    }
  | { readonly type: 'output'; readonly terminal: string; readonly text: string }
  /** A command line has just ended. Replayed commands aren't reported. */
  | { readonly type: 'command'; readonly line: string; readonly code: number }
  | SceneReply
  | { readonly type: 'steps'; readonly steps: readonly StepResult[] }
  | { readonly type: 'clock'; readonly clock: ClockState }
  | ({ readonly type: 'record' } & Recording)
  /**
   * What is new in the record, unasked: it replaces all from input number `since` on, as the line
   * that is being typed grows.
   */
  | ({ readonly type: 'recorded' } & Omit<Recording, 'skipUs'>)
  /** How far a replay has come, and how far it goes. `inputs` is how many were played. */
  | {
      readonly type: 'replaying';
      readonly inputs: number;
      readonly nowUs: number;
      readonly endUs: number;
    }
  | ({ readonly type: 'replayed' } & ReplayReport)
  /** Rows that are new, or have news, and the inputs that they name. */
  | {
      readonly type: 'wire';
      readonly rows: readonly WireRow[];
      readonly inputs: readonly (readonly [number: number, input: Input])[];
    }
  /** Errors: no body where the row is forgotten */
  | { readonly type: 'body'; readonly row: number; readonly body?: WireBody }
  /** The trace so far. It's missing once the trace is closed. */
  | { readonly type: 'trace'; readonly trace?: CommandTrace }
  /** Of the answer to a client outside. */
  | { readonly type: 'http'; readonly piece: HttpPiece }
  | { readonly type: 'entrances'; readonly entrances: readonly Entrance[] }
  /** The lab is gone. The page offers to start it again. */
  | { readonly type: 'crash'; readonly message: string; readonly cause?: CrashCause };

/** Why a lab could not be loaded. Any other end is a bug of ours. */
export type CrashCause = 'no-network' | 'other-version';

/** A running lab, as the page holds it, whatever hosts it. */
export interface LabConnection {
  send(request: LabRequest): void;
  /** Ends the lab. Nothing arrives afterwards. */
  close(): void;
}

/** Starts a lab and hands over its replies. */
export type LabHost = (receive: (reply: LabReply) => void) => LabConnection;
