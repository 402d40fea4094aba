import { signal } from '@preact/signals';
import type { MarkdownLab } from '../../../labs/host/protocol/lab-file.ts';
import type {
  ClockState,
  LabConnection,
  LabHost,
  LabReply,
  LabRequest,
  OpenRequest,
  Recording,
} from '../../../labs/host/protocol/protocol.ts';
import { withMarkedSteps } from './page/team-page.ts';

/** The requests that change a lab's state. */
const CHANGES: ReadonlySet<LabRequest['type']> = new Set([
  'type',
  'resize',
  'fault',
  'save-file',
  'solve',
  'solve-section',
  'skip',
]);

interface PendingRecord {
  readonly resolve: (recording: Recording) => void;
  readonly reject: (error: Error) => void;
}

/**
 * A proxy between a session and its lab, so that the lab can be swapped for an identical one on
 * another host (see webcontainer/move.ts). While the lab is held, the session keeps the reader's
 * actions in its queue. Other requests, such as a resize, are sent in order afterwards.
 */
export class Relay {
  readonly host: LabHost = (receive) => this.#open(receive);
  /** Called whenever a lab is opened. */
  onOpen: (() => void) | undefined;
  /** Called after sending a request that changes the lab's state. */
  onChange: ((request: LabRequest) => void) | undefined;
  /** Called for every message from the lab. */
  onReply: (() => void) | undefined;
  /** Returns true if it has handled the crash, which is then hidden from the session. */
  onCrash: ((message: string) => boolean) | undefined;
  /** True while the lab is in a WebContainer, or on its way there. */
  readonly isElsewhere = signal(false);
  /** False once the session has closed its lab, or the lab has failed. */
  readonly isOpen = signal(false);
  readonly isHeld = signal(false);
  lesson = '';
  /** The passed steps, as last reported by the lab. */
  passed: readonly string[] = [];
  /** How many times a lab has been opened. */
  run = 0;
  readonly #file: MarkdownLab | undefined;
  #start: LabHost;
  #connection: LabConnection | undefined;
  #receive: (reply: LabReply) => void = () => undefined;
  #held: LabRequest[] | undefined;
  #asking: PendingRecord[] = [];
  /** The speed that the reader chose. */
  #speed = 1;
  #isSlow = false;
  #isStill = false;
  #isWatching = true;
  #isHidden = false;
  #inside: LabRequest | undefined;
  #inspect: LabRequest | undefined;
  #follow: LabRequest | undefined;
  #isFastForwardOn: boolean | undefined;

  constructor(start: LabHost, file?: MarkdownLab) {
    this.#start = start;
    this.#file = file;
  }

  /** Adds what only the page has to a request that opens a lab: a Markdown file, or its markers. */
  withPage(request: OpenRequest): OpenRequest {
    return this.#file ? { ...request, file: this.#file } : withMarkedSteps(request);
  }

  /**
   * Fetches the lab's recording, with the inputs from index `since` onward. Rejects if the lab
   * closes or crashes before it replies.
   */
  record(since: number): Promise<Recording> {
    return new Promise((resolve, reject) => {
      this.#asking.push({ resolve, reject });
      this.#connection?.send({ type: 'ask-record', since });
    });
  }

  /** Caps the speed at real time, so that another lab can catch up. */
  slowDown(): void {
    this.#isSlow = true;
    this.#sendSpeed();
  }

  /** Pauses the clock and starts queuing requests. */
  hold(): void {
    this.#held ??= [];
    this.isHeld.value = true;
    this.#isStill = true;
    this.#sendSpeed();
  }

  /** Resumes the clock, but keeps queuing requests. */
  resumeClock(): void {
    this.#isStill = false;
    this.#sendSpeed();
  }

  /** Restores the reader's speed and sends the queued requests. */
  release(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    this.#isSlow = this.#isStill = false;
    this.#sendSpeed();
    for (const request of held) this.#send(request);
    this.isHeld.value = false;
  }

  /** Closes the current lab, and stops listening to it. The session stays open. */
  disconnect(): void {
    this.#connection?.close();
    this.#connection = undefined;
    this.#abandon();
  }

  /** Closes the current lab and switches to `connection`. */
  exchange(connection: LabConnection, host: LabHost): void {
    this.disconnect();
    this.#connection = connection;
    this.#start = host;
    if (!this.#isWatching) connection.send({ type: 'watch', isWatching: false });
    if (this.#isHidden) connection.send({ type: 'visibility', isHidden: true });
    if (this.#inside) connection.send(this.#inside);
    if (this.#inspect) connection.send(this.#inspect);
    if (this.#follow) connection.send(this.#follow);
  }

  /** The host on which the next lab will be opened. */
  get start(): LabHost {
    return this.#start;
  }

  startAt(host: LabHost): void {
    this.#start = host;
  }

  handleReply(reply: LabReply): void {
    this.onReply?.();
    if (reply.type === 'record') this.#asking.shift()?.resolve(reply);
    if (reply.type === 'steps') {
      this.passed = reply.steps.filter(({ state }) => state === 'passed').map(({ id }) => id);
    }
    if (reply.type === 'clock') {
      this.#receive({ type: 'clock', clock: this.#asChosen(reply.clock) });
      return;
    }
    if (reply.type === 'crash') {
      this.#abandon();
      if (this.onCrash?.(reply.message) === true) return;
    }
    this.#receive(reply);
  }

  #open(receive: (reply: LabReply) => void): LabConnection {
    this.#receive = receive;
    this.#speed = 1;
    this.#isSlow = this.#isStill = false;
    this.passed = [];
    this.#follow = undefined;
    this.run++;
    this.isOpen.value = true;
    this.onOpen?.();
    const connection = this.#start((reply) => {
      if (this.#connection === connection) this.handleReply(reply);
    });
    this.#connection = connection;
    return { send: (request) => this.#send(request), close: () => this.#close() };
  }

  #close(): void {
    this.isOpen.value = this.isHeld.value = false;
    this.#held = undefined;
    this.#isStill = false;
    this.disconnect();
  }

  #send(request: LabRequest): void {
    if (request.type === 'open') this.lesson = request.lesson;
    if (request.type === 'watch') this.#isWatching = request.isWatching;
    if (request.type === 'visibility') this.#isHidden = request.isHidden;
    if (request.type === 'inside') this.#inside = request.query && request;
    if (request.type === 'inspect') this.#inspect = request;
    if (request.type === 'fast-forward') this.#isFastForwardOn = request.isOn;
    if (request.type === 'ask-record') {
      this.record(request.since ?? 0).catch(() => undefined);
      return;
    }
    if (request.type === 'speed') {
      this.#speed = request.speed;
      this.#sendSpeed();
      return;
    }
    // Looking back changes nothing, so it needn't wait for a move.
    if (this.#held !== undefined && request.type !== 'look-back') {
      this.#held.push(request);
      return;
    }
    this.#connection?.send(request.type === 'open' ? this.withPage(request) : request);
    if (request.type === 'follow') this.#follow = request;
    if (CHANGES.has(request.type)) this.onChange?.(request);
  }

  #sendSpeed(): void {
    const slow = this.#isSlow ? Math.min(1, this.#speed) : this.#speed;
    const speed = this.#isStill ? 0 : slow;
    this.#connection?.send({ type: 'speed', speed });
    if (this.#isFastForwardOn === undefined) return;
    this.#connection?.send({ type: 'fast-forward', isOn: this.#isFastForwardOn && !this.#isSlow });
  }

  /** Reports the reader's chosen speed while the relay is holding or slowing the lab. */
  #asChosen(clock: ClockState): ClockState {
    if (this.#isSlow || this.#held !== undefined) return { ...clock, speed: this.#speed };
    this.#speed = clock.speed;
    return clock;
  }

  #abandon(): void {
    for (const { reject } of this.#asking.splice(0)) reject(new Error('The lab has stopped.'));
  }
}
