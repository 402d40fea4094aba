import { Condition, countPass, type Task, type Wait } from '../../kernel/index.ts';
import type { RequestHead, ResponseHead } from './http.ts';
import type { HttpLink } from './link.ts';

/** One frame of a stream. Each side's first frame has its headers, and its last sets `isEnd`. */
export interface Frame {
  readonly request?: RequestHead;
  readonly response?: ResponseHead | undefined;
  /** A chunk of the body. */
  readonly data?: unknown;
  /** What `data` parses to, if it's JSON and the sender shares the value. */
  readonly value?: object | undefined;
  readonly trailers?: Readonly<Record<string, string>>;
  readonly isEnd?: boolean;
}

/** Why a stream ended prematurely: it was reset, or its connection closed. */
export interface StreamEnd {
  readonly end:
    | 'reset'
    | 'EOF'
    | 'ECONNRESET'
    | 'ETIMEDOUT'
    | 'closed'
    | 'keepalive'
    /** A protocol mismatch. The value is the protocol that the server expects. */
    | 'HTTP/1.1'
    | 'TLS';
}

export function isStreamEnd(value: Frame | StreamEnd): value is StreamEnd {
  return 'end' in value;
}

/** A stream is reset if its reader falls this many frames behind. */
const UNREAD_FRAMES_MAX = 16_384;

/**
 * An HTTP/2 stream: a request and its response, or a bidirectional exchange. Frames arrive in
 * order, and nothing is sent or received after the stream has ended.
 */
export class HttpStream {
  readonly id: number;
  readonly link: HttpLink;
  /** Only set on the server side. */
  readonly request: RequestHead | undefined;
  /** If set, frames go to this callback as they arrive rather than being queued for `receive`. */
  onFrame: ((frame: Frame) => void) | undefined;
  /** Called once, when the server sends its first frame. */
  onAnswer: (() => void) | undefined;
  /** Called once if the stream ends prematurely. */
  onAbort: (() => void) | undefined;
  readonly #inbox: Frame[] = [];
  readonly #changed = new Condition();
  readonly #aborted = new Condition();
  #end: StreamEnd | undefined;
  #hasSentEnd = false;
  #hasReceivedEnd = false;

  constructor(link: HttpLink, id: number, request: RequestHead | undefined) {
    this.link = link;
    this.id = id;
    this.request = request;
  }

  /** Wakes when a frame is available or the stream is aborted. */
  get readable(): Wait<void> {
    return {
      arm: (wake, timers) => {
        if (this.#inbox.length === 0 && this.#end === undefined) {
          return this.#changed.changed.arm(wake, timers);
        }
        wake(undefined);
        return () => undefined;
      },
    };
  }

  /** Wakes when the stream is reset or loses its connection. */
  get aborted(): Wait<void> {
    return {
      arm: (wake, timers) => {
        if (this.#end === undefined) return this.#aborted.changed.arm(wake, timers);
        wake(undefined);
        return () => undefined;
      },
    };
  }

  get isOver(): boolean {
    return this.#end !== undefined || (this.#hasSentEnd && this.#hasReceivedEnd);
  }

  /** Sends one frame. Returns false if the stream or its connection is closed. */
  send(kind: string, frame: Frame): boolean {
    if (this.#end !== undefined || this.#hasSentEnd) return false;
    this.#hasSentEnd = frame.isEnd === true;
    const isSent = this.link.sendFrame(kind, this.id, frame);
    this.onAnswer?.();
    this.onAnswer = undefined;
    this.#maybeForget();
    return isSent;
  }

  poll(): Frame | undefined {
    return this.#inbox.shift();
  }

  /** Waits for the next frame, or returns the reason that the stream ended. */
  *receive(): Task<Frame | StreamEnd> {
    countPass();
    for (;;) {
      const frame = this.#inbox.shift();
      if (frame !== undefined) return frame;
      if (this.#end !== undefined) return this.#end;
      yield this.#changed;
    }
  }

  /** Sends RST_STREAM to the peer. Frames still in flight are dropped. */
  cancel(): void {
    if (this.isOver) return;
    this.link.sendReset(this.id);
    this.abort({ end: 'reset' });
  }

  /** Called by `HttpLink` when a frame arrives. */
  deliver(frame: Frame): void {
    if (this.#end !== undefined) return;
    if (this.onFrame && !frame.isEnd) {
      this.onFrame(frame);
      return;
    }
    if (this.#inbox.length >= UNREAD_FRAMES_MAX) {
      this.cancel();
      return;
    }
    this.#inbox.push(frame);
    if (frame.isEnd) this.#hasReceivedEnd = true;
    this.#maybeForget();
    this.#changed.notify();
  }

  /** Ends the stream locally, without notifying the peer. */
  abort(why: StreamEnd): void {
    if (this.#end !== undefined) return;
    this.#end = why;
    this.link.forget(this);
    this.onAbort?.();
    this.#changed.notify();
    this.#aborted.notify();
  }

  #maybeForget(): void {
    if (this.#hasSentEnd && this.#hasReceivedEnd) this.link.forget(this);
  }
}
