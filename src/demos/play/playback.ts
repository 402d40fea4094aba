/* A position in a figure's recording. It has no clock of its own. */
import type { DemoLog } from '../../../labs/host/protocol/demo.ts';
import type { Clip, DemoRecord, FigureFrame } from '../../../labs/host/protocol/figure.ts';
import type { FigureRecording, FigureRequest, Move } from '../../../labs/host/protocol/figure.ts';
import { applyPatch } from '../../../labs/host/protocol/scene-patch.ts';
import { groupBy } from '../../ui/group-by.ts';
import { timeOf, type Still } from '../draw/layouts.ts';
import type { Progress } from './progress-bar.ts';

/** A real request takes milliseconds, so its dot gets up to this long instead. */
export const FLIGHT_MS = 2_400;
/** A client's dot nears its end as its request is sent, in the state that routed the request. */
const LEAD_MS = FLIGHT_MS * 0.6;
/** Of each kind. It's a whole round of the load balancer. */
const STILL_REQUESTS = 3;
const SHORT_FAILURES_MAX = 3;

export const SKIP = 'Skip to the result';
export const START_AGAIN = 'Start again';
export const CATCHING_UP = 'The cluster is catching up with your change…';

type Request = Omit<FigureRequest, 'atMs'>;

/** A dot to start, which may already be `lateMs` into its flight. */
export interface Launch {
  readonly request: Request;
  readonly lateMs: number;
  /** The frame that it was sent in, which has its wires. */
  readonly frame: FigureFrame;
}

/** What a figure is played from: its recording, or a live cluster. */
export interface Source {
  readonly still: Still;
  /** Each panel's inputs, up to now at least. */
  readonly runs: readonly DemoRecord[];
  /** How long until the next frame or dot. */
  readonly waitMs: number;
  /** Returns the dots that are due, apart from those that would already have landed. */
  advance(ms: number): Launch[];
  /** What the figure showed at an earlier time of the first panel's cluster. */
  lookBack(atUs: number): Still;
}

export class Playback implements Source {
  readonly #recording: FigureRecording;
  /** By clip. */
  readonly #stills: readonly (readonly Still[])[];
  #clipIndex = 0;
  #nowMs = 0;
  /** The dots that start after this time haven't been launched. */
  #launchedMs = -Infinity;

  constructor(recording: FigureRecording) {
    this.#recording = recording;
    this.#stills = recording.clips.map(listStills);
    this.reset();
  }

  get clip(): Clip {
    return this.#recording.clips[this.#clipIndex]!;
  }

  /** How many of the experiment's moves have been made. */
  get moves(): number {
    return this.#clipIndex;
  }

  /** Undefined at the end of an experiment that has to be started again. */
  get nextMove(): Move | undefined {
    const { experiment, isCyclic } = this.#recording;
    return experiment[this.#clipIndex] ?? (isCyclic ? experiment[0] : undefined);
  }

  /** What `press` does. */
  get action(): string {
    return this.nextMove?.label ?? (this.isSettled ? START_AGAIN : SKIP);
  }

  get frameIndex(): number {
    return this.#indexAt(this.#nowMs);
  }

  get still(): Still {
    return this.#stills[this.#clipIndex]![this.frameIndex]!;
  }

  /** The result is the move's last sentence. */
  get progress(): Progress {
    const stills = this.#stills[this.#clipIndex]!;
    const before = stills.findLastIndex(({ frame }) => frame.text !== stills.at(-1)!.frame.text);
    return { elapsedMs: this.#nowMs, totalMs: this.clip.frames[before + 1]!.atMs };
  }

  get isSettled(): boolean {
    const { elapsedMs, totalMs } = this.progress;
    return elapsedMs >= totalMs;
  }

  get runs(): readonly DemoRecord[] {
    return this.clip.runs;
  }

  /** What brings a live cluster to this frame. */
  get log(): DemoLog {
    return { uses: this.clip.uses, endUs: timeOf(this.still.frame) };
  }

  get waitMs(): number {
    const nowMs = this.#nowMs;
    const { frames, loopMs } = this.clip;
    const timesMs = [
      frames[this.frameIndex + 1]?.atMs ?? Infinity,
      ...this.#listStarts(this.#launchedMs, nowMs + 2 * loopMs).map(({ startMs }) => startMs),
    ];
    return Math.max(0, Math.min(...timesMs) - nowMs);
  }

  /** The result of the current move comes first, because the next clip starts from it. */
  press(): void {
    if (this.nextMove) this.#start((this.#clipIndex % this.#recording.experiment.length) + 1);
    else if (this.isSettled) this.reset();
    else this.#nowMs = this.progress.totalMs;
  }

  /** Plays any of the experiment's moves, as if those before it had been made. */
  jumpTo(move: number): void {
    this.#start(move + 1);
  }

  reset(): void {
    this.#start(0);
    // The wires already have their dots.
    this.#nowMs = FLIGHT_MS;
  }

  /** Goes to another frame of this clip, which for a view with steps is another step. */
  step(by: number): void {
    this.#nowMs = this.clip.frames[this.frameIndex + by]?.atMs ?? this.#nowMs;
  }

  advance(ms: number): Launch[] {
    const nowMs = (this.#nowMs += ms);
    const due = this.#listStarts(Math.max(this.#launchedMs, nowMs - FLIGHT_MS), nowMs);
    this.#launchedMs = nowMs;
    const stills = this.#stills[this.#clipIndex]!;
    return due.map(({ request, sentMs, startMs }) => {
      return { request, lateMs: nowMs - startMs, frame: stills[this.#indexAt(sentMs)]!.frame };
    });
  }

  lookBack(atUs: number): Still {
    const past = this.#stills.slice(0, this.#clipIndex + 1).flat();
    return past.findLast(({ frame }) => timeOf(frame) <= atUs) ?? past[0]!;
  }

  #start(clipIndex: number): void {
    this.#clipIndex = clipIndex;
    this.#nowMs = 0;
    this.#launchedMs = -Infinity;
  }

  #indexAt(ms: number): number {
    return this.clip.frames.findLastIndex(({ atMs }) => atMs <= ms);
  }

  /** The dots that start after `fromMs` and up to `toMs`, including those of the loop. */
  #listStarts(fromMs: number, toMs: number) {
    const { durationMs, loop, loopMs, requests } = this.clip;
    const sent = requests.map((request) => ({ request, sentMs: request.atMs }));
    if (loop.length > 0) {
      const firstRound = Math.max(0, Math.floor((fromMs - durationMs) / loopMs));
      for (let at = durationMs + firstRound * loopMs; at <= toMs + LEAD_MS; at += loopMs)
        sent.push(...loop.map((request) => ({ request, sentMs: at + request.atMs })));
    }
    return sent
      .map((dot) => ({ ...dot, startMs: dot.sentMs - leadOf(dot.request) }))
      .filter(({ startMs }) => startMs > fromMs && startMs <= toMs);
  }
}

function leadOf({ kind }: Request): number {
  return kind === 'api' || kind === 'app' ? LEAD_MS : 0;
}

/** Each frame of a clip, with the requests that followed it. */
export function listStills({ frames, loop, requests }: Clip): Still[] {
  let frame: FigureFrame | undefined;
  return frames.map(({ atMs, patch }, at) => {
    frame = applyPatch(frame, patch) as FigureFrame;
    const untilMs = frames[at + 1]?.atMs;
    // A pod's call happens once, so it belongs only to its own frame.
    const isShown = (request: FigureRequest): boolean =>
      request.atMs >= atMs && (request.kind !== 'pods' || request.atMs < untilMs!);
    const next = untilMs === undefined ? loop : [...requests.filter(isShown), ...loop];
    return { frame, requests: chooseStillRequests(next) };
  });
}

/** The first few of each client's. If any of them fails soon, one failure is among those. */
export function chooseStillRequests(requests: readonly Request[]): Request[] {
  const groups = groupBy(requests, ({ kind, panel }) => `${panel} ${kind}`);
  return groups.flatMap((group) => {
    const count = group[0]!.followUps?.length ? 1 : STILL_REQUESTS;
    const shown = group.slice(0, count);
    const soon = group.slice(0, 2 * count);
    const other = soon.find(({ error }) => shown.every((one) => !one.error !== !error));
    return other && count > 1 ? [...shown.slice(0, -1), other] : shown;
  });
}

/** The index of the first clip that ends with the goal met. */
export function findGoalClip({ clips }: FigureRecording): number {
  return clips.findIndex((clip) => listStills(clip).at(-1)!.frame.isGoalMet);
}

/**
 * The moves that a figure's menu offers: each one that switches something off. A single cluster has
 * switches for that, and a short experiment needs no shortcut.
 */
export function listShortcuts({ clips, experiment, panels }: FigureRecording): number[] {
  const offAfter = (clip: number): number => listStills(clips[clip]!).at(-1)!.frame.off.length;
  const failures = [...experiment.keys()].filter((move) => offAfter(move + 1) > offAfter(move));
  return panels.length > 1 && failures.length > SHORT_FAILURES_MAX ? failures : [];
}

/** The clip that does with the original rule what the goal's clip does with the change. */
export function findClipBeforeChange(figure: FigureRecording): number {
  const { clips, experiment } = figure;
  const change = clips.findIndex((clip) => listStills(clip).at(-1)!.frame.rule?.source);
  const control = experiment[findGoalClip(figure) - 1]!.uses.at(-1);
  const same = experiment.slice(0, change - 1).findIndex(({ uses }) => uses.at(-1) === control);
  return same === -1 ? change - 1 : same + 1;
}
