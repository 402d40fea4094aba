/* A position in a figure's recording. It has no clock of its own. */
import type { Clip, FigureFrame, FigureRecording } from '../../../labs/host/protocol/figure.ts';
import type { FigureRequest } from '../../../labs/host/protocol/figure.ts';
import { applyPatch } from '../../../labs/host/protocol/scene-patch.ts';

/** A real request takes milliseconds, so its dot gets this long instead. */
export const FLIGHT_MS = 2_400;
/** A dot is on its last wire when its request is sent, so it's seen in the state that routed it. */
const LEAD_MS = FLIGHT_MS * 0.75;
/** A whole round of the load balancer. */
const STILL_REQUESTS = 3;

/** A dot to start, which may already be `lateMs` into its flight. */
export interface Launch {
  readonly request: FigureRequest;
  readonly lateMs: number;
}

/** Everything that a figure shows when it isn't moving. */
export interface Still {
  readonly frame: FigureFrame;
  readonly requests: readonly FigureRequest[];
}

export class Playback {
  readonly #recording: FigureRecording;
  /** By clip. */
  readonly #stills: readonly (readonly Still[])[];
  #clipIndex = 0;
  #nowMs = 0;
  /** How many of this clip's requests have been launched, including its loop's. */
  #launched = 0;

  constructor(recording: FigureRecording) {
    this.#recording = recording;
    this.#stills = recording.clips.map(listStills);
    this.reset();
  }

  get clip(): Clip {
    return this.#recording.clips[this.#clipIndex]!;
  }

  /** After the last action, the experiment starts again. */
  get nextAction(): FigureRecording['experiment'][number] {
    const { experiment } = this.#recording;
    return experiment[this.#clipIndex % experiment.length]!;
  }

  get still(): Still {
    const at = this.clip.frames.findLastIndex(({ atMs }) => atMs <= this.#nowMs);
    return this.#stills[this.#clipIndex]![at]!;
  }

  /** How long until the next frame or dot. */
  get waitMs(): number {
    const frameMs = this.clip.frames.find(({ atMs }) => atMs > this.#nowMs)?.atMs ?? Infinity;
    return Math.max(0, Math.min(frameMs, this.#nextRequest.startMs) - this.#nowMs);
  }

  /** The result of the current action comes first, because the next clip starts from it. */
  press(): void {
    this.#start((this.#clipIndex % this.#recording.experiment.length) + 1);
  }

  reset(): void {
    this.#start(0);
    // The wires already have their dots.
    this.#nowMs = FLIGHT_MS;
  }

  /** Returns the dots that are due, apart from those that would already have landed. */
  advance(ms: number): Launch[] {
    this.#nowMs += ms;
    const due: Launch[] = [];
    while (this.#nextRequest.startMs <= this.#nowMs) {
      const { request, startMs } = this.#nextRequest;
      const lateMs = this.#nowMs - startMs;
      if (lateMs < FLIGHT_MS) due.push({ request, lateMs });
      this.#launched++;
    }
    return due;
  }

  /** What the figure showed at an earlier time of the first panel's cluster. */
  lookBack(atUs: number): Still {
    const past = this.#stills.slice(0, this.#clipIndex + 1).flat();
    return past.findLast(({ frame }) => frame.panels[0]!.atUs <= atUs) ?? past[0]!;
  }

  #start(clipIndex: number): void {
    this.#clipIndex = clipIndex;
    this.#nowMs = 0;
    this.#launched = 0;
  }

  get #nextRequest(): { request: FigureRequest; startMs: number } {
    const { durationMs, loop, loopMs, requests } = this.clip;
    const own = requests[this.#launched];
    if (own) return { request: own, startMs: own.atMs - LEAD_MS };

    const looped = this.#launched - requests.length;
    const request = loop[looped % loop.length]!;
    const roundMs = durationMs + Math.floor(looped / loop.length) * loopMs;
    return { request, startMs: roundMs + request.atMs - LEAD_MS };
  }
}

/** Each frame of a clip, with the requests that followed it. */
export function listStills({ frames, loop, requests }: Clip): Still[] {
  let frame: FigureFrame | undefined;
  return frames.map(({ atMs, patch }, at) => {
    frame = applyPatch(frame, patch) as FigureFrame;
    const isLast = at === frames.length - 1;
    const next = isLast ? loop : [...requests.filter((request) => request.atMs >= atMs), ...loop];
    const shown = frame.panels.flatMap((_, index) =>
      next.filter(({ panel }) => panel === index).slice(0, STILL_REQUESTS),
    );
    return { frame, requests: shown };
  });
}

/** The end of the first clip that meets the goal, for print and for readers without JavaScript. */
export function findOutcome({ clips }: FigureRecording): Still {
  return clips.map((clip) => listStills(clip).at(-1)!).find(({ frame }) => frame.isGoalMet)!;
}
