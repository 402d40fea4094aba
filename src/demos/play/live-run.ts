/* A figure's live cluster, which takes over when the reader leaves the recording. */
import type { DemoLog, DemoReply, LiveFrame } from '../../../labs/host/protocol/demo.ts';
import type { DemoRecord } from '../../../labs/host/protocol/figure.ts';
import { timeOf, type Still } from '../draw/layouts.ts';
import { connectDemo, type Send } from './demo-worker.ts';
import { chooseStillRequests, type Launch, type Source } from './playback.ts';

/** Beyond this many, the oldest can't be looked back at. */
export const STILLS_MAX = 2_000;
/** The latest requests, which a still chooses from. */
const RECENT_MAX = 16;

export interface LiveEvents {
  readonly onFrame: () => void;
  /** The run is over, and gets no more frames. */
  readonly onFailure: (message: string) => void;
}

export class LiveRun implements Source {
  readonly waitMs = Infinity;
  runs: readonly DemoRecord[] = [];
  isIdle = false;
  /** The controls that have been used since it took over, in order. */
  uses: readonly string[] = [];
  /** The last of those, which `still` doesn't have yet. */
  pending: readonly string[] = [];
  readonly #send: Send;
  readonly #events: LiveEvents;
  /** Empty until it takes over. */
  #stills: Still[] = [];
  #before: Source | undefined;
  #recent: Still['requests'] = [];
  #due: Launch[] = [];
  #sent = 0;
  #followed = '';
  #rate = 0;

  constructor(id: string, events: LiveEvents) {
    this.#events = events;
    this.#send = connectDemo(id, (reply) => this.#receive(reply));
  }

  get hasTakenOver(): boolean {
    return this.#stills.length > 0;
  }

  /** Whether a use has yet to show. */
  get isBehind(): boolean {
    return this.pending.length > 0;
  }

  get still(): Still {
    return this.#stills.at(-1)!;
  }

  /** Goes back to following the recording, if it had taken over. */
  follow(log: DemoLog): void {
    const key = JSON.stringify(log);
    if (key !== this.#followed) this.#send({ action: 'follow', log });
    this.#followed = key;
    this.#stills = [];
    this.uses = this.pending = [];
  }

  /**
   * @param recording what the figure has shown so far, which it must be following
   * @param source the rule's text, for `EDIT_RULE`
   */
  use(control: string, recording: Source, source?: string): void {
    if (!this.hasTakenOver) {
      this.#before = recording;
      this.#stills = [recording.still];
      this.runs = recording.runs;
    }
    this.#followed = '';
    this.#recent = this.#due = [];
    this.isIdle = false;
    this.uses = [...this.uses, control];
    this.pending = [...this.pending, control];
    this.#sent++;
    this.#send({ action: 'use', control, ...(source !== undefined && { source }) });
  }

  /** @param rate a share of the normal speed, or 0 to stop */
  setRate(rate: number): void {
    if (rate !== this.#rate) this.#send({ action: 'play', rate });
    this.#rate = rate;
  }

  wake(): void {
    this.isIdle = false;
    this.#rate = 0;
  }

  advance(): Launch[] {
    const due = this.#due;
    this.#due = [];
    return due;
  }

  lookBack(atUs: number): Still {
    return (
      this.#stills.findLast(({ frame }) => timeOf(frame) <= atUs) ?? this.#before!.lookBack(atUs)
    );
  }

  #receive(reply: DemoReply): void {
    if (reply.type === 'demo-failed') return this.#events.onFailure(reply.message);
    if (this.hasTakenOver && reply.handled >= this.#sent) this.#show(reply);
  }

  #show({ frame, isIdle, requests, run }: LiveFrame): void {
    this.#recent = [...requests.toReversed(), ...this.#recent].slice(0, RECENT_MAX);
    this.#stills = [
      ...this.#stills.slice(1 - STILLS_MAX),
      { frame, requests: chooseStillRequests(this.#recent) },
    ];
    this.#due = [...this.#due, ...requests.map((request) => ({ request, frame, lateMs: 0 }))];
    this.runs = [run];
    this.pending = [];
    this.isIdle = isIdle;
    this.#events.onFrame();
  }
}
