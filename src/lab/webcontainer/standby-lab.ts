import {
  PROTOCOL_VERSION,
  type LabConnection,
  type LabHost,
  type LabReply,
  type Recording,
} from '../../../labs/host/protocol/protocol.ts';
import { mergeHistory } from '../../../labs/host/protocol/history.ts';
import { mergeSceneReplies } from '../../../labs/host/protocol/scene.ts';
import type { Relay } from '../session/relay.ts';
import { withTimeout } from './with-timeout.ts';

/** The timeout for a boot or a replay, which may cover hours of simulated time. */
const TIMEOUT_MS = 60_000;

/** The escape sequences that clear a terminal's screen and scrollback. */
const CLEAR = '\x1b[2J\x1b[3J\x1b[H';

/**
 * The destination of a move: a lab that starts paused on another host and replays the current lab's
 * inputs. Its replies are held back until the handover, since the reader has already seen them. If
 * the host fails, the async methods reject with its error message.
 */
export class StandbyLab {
  readonly connection: LabConnection;
  readonly #failed: Promise<never>;
  #fail: (error: Error) => void = () => undefined;
  /** The latest reply of each type, delivered at the handover. */
  readonly #latest = new Map<LabReply['type'], LabReply>();
  readonly #printed = new Map<string, string>();
  readonly #onScene: ((reply: LabReply) => void) | undefined;
  #waiting: ((reply: LabReply) => void) | undefined;
  #pass: ((reply: LabReply) => void) | undefined;

  /** `onScene` receives the scenes produced during the replay. */
  constructor(host: LabHost, onScene?: (reply: LabReply) => void) {
    this.#onScene = onScene;
    this.#failed = new Promise((_, reject) => {
      this.#fail = reject;
    });
    this.#failed.catch(() => undefined);
    this.connection = host((reply) => this.#handleReply(reply));
  }

  async open(relay: Relay, seed: string): Promise<void> {
    const isReady = (reply: LabReply): boolean => reply.type === 'boot' && reply.state === 'ready';
    const ready = this.#next(isReady);
    this.connection.send(relay.withPage({ type: 'open', lesson: relay.lesson, seed, speed: 0 }));
    await ready;
  }

  /** Replays another lab's recording. Rejects if the two labs end in different states. */
  async replay(recording: Recording): Promise<void> {
    const answer = this.#next((reply) => reply.type === 'record');
    this.connection.send({ type: 'replay', recording });
    const there = (await answer) as Extract<LabReply, { type: 'record' }>;
    if (there.traceHash !== recording.traceHash) {
      throw new Error('The replay ended in a different state from the original lab.');
    }
  }

  /** Sends the latest state to `pass`, and then forwards all further replies. */
  handOver(pass: (reply: LabReply) => void): void {
    for (const reply of this.#latest.values()) pass(reply);
    this.#pass = pass;
  }

  /** Replies that clear each terminal and redraw it with this lab's output. */
  get screens(): readonly LabReply[] {
    return [...this.#printed].map(([terminal, text]) => ({
      type: 'output',
      terminal,
      text: CLEAR + text,
    }));
  }

  #handleReply(reply: LabReply): void {
    if (this.#pass) {
      this.#pass(reply);
      return;
    }
    if (reply.type === 'crash') this.#fail(new Error(reply.message));
    if (reply.type === 'hello' && reply.version !== PROTOCOL_VERSION) {
      this.#fail(new Error('The page and the lab are on different versions.'));
    }
    if (reply.type === 'shells' || reply.type === 'steps' || reply.type === 'clock') {
      this.#latest.set(reply.type, reply);
    }
    if (reply.type === 'scene') {
      const earlier = this.#latest.get('scene');
      const merged = mergeSceneReplies(earlier?.type === 'scene' ? earlier : undefined, reply);
      this.#latest.set('scene', merged);
      this.#onScene?.(merged);
    }
    if (reply.type === 'history') {
      const earlier = this.#latest.get('history');
      const merged = mergeHistory(earlier?.type === 'history' ? earlier : undefined, reply);
      this.#latest.set('history', merged);
    }
    if (reply.type === 'output') {
      const before = this.#printed.get(reply.terminal) ?? '';
      this.#printed.set(reply.terminal, before + reply.text);
    }
    this.#waiting?.(reply);
  }

  #next(isWanted: (reply: LabReply) => boolean): Promise<LabReply> {
    const next = new Promise<LabReply>((resolve) => {
      this.#waiting = (reply) => {
        if (isWanted(reply)) resolve(reply);
      };
    });
    const tooLong = 'The replay didn’t finish within a minute.';
    return withTimeout(TIMEOUT_MS, tooLong, Promise.race([next, this.#failed]));
  }
}
