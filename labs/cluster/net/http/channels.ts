import { Channel, Condition, wait, type Task } from '../../kernel/index.ts';
import { isStreamEnd, type HttpStream } from './http.ts';

/**
 * The channels multiplexed on an `exec` or `attach` stream. `error` carries the exit result as a
 * Status, and `resize` carries `{"Width":80,"Height":24}`.
 *
 * Source: apimachinery util/remotecommand, the `v5.channel.k8s.io` protocol
 */
export type ChannelName = 'stdin' | 'stdout' | 'stderr' | 'error' | 'resize';

/** A chunk of data on one channel. `isEnd` closes that channel. */
export interface ChannelMessage {
  readonly channel: ChannelName;
  readonly text: string;
  readonly isEnd?: boolean;
}

/** A flow-control acknowledgement: the number of characters consumed. */
interface Credit {
  readonly credit: number;
}

/** The flow-control window in each direction, in characters. */
const WINDOW = 1_048_576;

/**
 * Multiplexes the channels of `exec` and `attach` over one HTTP stream. Writers block when the
 * flow-control window is full. As a simplification, all channels share one window.
 */
export class ChannelStream {
  readonly #stream: HttpStream;
  readonly #changed = new Condition();
  #room = WINDOW;
  #unacknowledged = 0;
  #isOver = false;

  constructor(stream: HttpStream) {
    this.#stream = stream;
  }

  /** Sends without flow control. Returns false if the stream is closed. */
  send(message: ChannelMessage): boolean {
    return this.#stream.send(`http/${message.channel}`, { data: message });
  }

  /** Sends text, blocking while the window is full. Returns false if the stream is closed. */
  *write(channel: ChannelName, text: string): Task<boolean> {
    let rest = text;
    while (rest !== '') {
      while (this.#room <= 0 && !this.#isOver) yield* wait(this.#changed.changed);
      const piece = rest.slice(0, Math.max(1, this.#room));
      this.#room -= piece.length;
      rest = rest.slice(piece.length);
      if (!this.send({ channel, text: piece })) return false;
    }
    return true;
  }

  /** Waits for the next message. Returns undefined once the stream is closed or lost. */
  *receive(): Task<ChannelMessage | undefined> {
    for (;;) {
      const frame = yield* this.#stream.receive();
      if (isStreamEnd(frame) || frame.isEnd) {
        this.#isOver = true;
        this.#changed.notify();
        return undefined;
      }
      const data = frame.data as ChannelMessage | Credit | undefined;
      if (data && 'channel' in data) return data;
      if (data) this.#room += data.credit;
      this.#changed.notify();
    }
  }

  /** Acknowledges received text, which reopens the sender's window. */
  consumed({ length }: string): void {
    this.#unacknowledged += length;
    if (this.#unacknowledged < WINDOW / 2) return;
    const data: Credit = { credit: this.#unacknowledged };
    this.#stream.send('http/WINDOW_UPDATE', { data });
    this.#unacknowledged = 0;
  }

  close(): void {
    this.#stream.send('http/END_STREAM', { isEnd: true });
  }
}

/** Buffers received text for a writer thread, so a slow consumer never blocks the receive loop. */
export class OutputBuffer {
  readonly #from: ChannelStream;
  readonly #texts = new Channel<string>(WINDOW);

  constructor(from: ChannelStream) {
    this.#from = from;
  }

  give(text: string): void {
    this.#texts.offer(text);
  }

  /** Stops accepting text. Text that is already buffered is still written. */
  close(): void {
    this.#texts.close();
  }

  /** Writes and acknowledges buffered text until closed. Run it in its own thread. */
  *run(write: (text: string) => Task<unknown>): Task<void> {
    for (;;) {
      const text = yield* this.#texts.take();
      if (text === undefined) return;
      yield* write(text);
      this.#from.consumed(text);
    }
  }
}
