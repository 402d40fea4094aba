import { currentCause, withCause, type Cause, type Kernel } from '../../cluster/kernel/index.ts';
import type {
  Connection,
  ConnectionEnd,
  Destination,
  DialError,
  Message,
  Process,
  SentDatagram,
  Tap,
} from '../../cluster/kernel/index.ts';
import type { TrafficDecoder } from './index.ts';

/** Only this many of the latest network events are kept. */
const KEPT_MAX = 1_000;

interface BufferedEvent {
  readonly atUs: number;
  readonly cause: Cause;
  readonly deliver: (decoder: TrafficDecoder) => void;
}

/**
 * Buffers the network events caused by the reader's commands and faults, in case the request log is
 * opened later. Decoding is deferred because it takes a fifth of an idle lab's CPU time, and most
 * readers never open the log.
 */
export class TrafficRecorder implements Tap {
  readonly #kernel: Kernel;
  readonly #buffer: BufferedEvent[] = [];
  #decoder: TrafficDecoder | undefined;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
    kernel.network.taps.push(this);
  }

  /** Replays the buffer to `decoder`, then forwards live events. Pass undefined to stop. */
  playTo(decoder: TrafficDecoder | undefined): void {
    this.#decoder = decoder;
    if (decoder === undefined) return;
    for (const { atUs, cause, deliver } of this.#buffer) {
      withCause(cause, () => decoder.log.recall(atUs, () => deliver(decoder)));
    }
  }

  dialling(): void {
    // A connection only gets a row once its result is known.
  }

  dialled(process: Process, wanted: Destination, result: Connection | DialError): void {
    this.#decoder?.dialled(process, wanted, result);
    this.#maybeBuffer((decoder) => decoder.dialled(process, wanted, result));
  }

  sent(from: Connection, to: Connection, message: Message, arrivesAtUs: number | undefined): void {
    this.#decoder?.sent(from, to, message, arrivesAtUs);
    if (currentCause() === undefined || message.kind.startsWith('raft/')) return;
    this.#maybeBuffer((decoder) => decoder.sent(from, to, message, arrivesAtUs));
  }

  ended(connection: Connection, why: ConnectionEnd): void {
    this.#decoder?.ended(connection, why);
    this.#maybeBuffer((decoder) => decoder.ended(connection, why));
  }

  datagram(sent: SentDatagram): void {
    this.#decoder?.datagram(sent);
    this.#maybeBuffer((decoder) => decoder.datagram(sent));
  }

  #maybeBuffer(deliver: (decoder: TrafficDecoder) => void): void {
    const cause = currentCause();
    if (cause === undefined || cause.isHidden) return;
    this.#buffer.push({ atUs: this.#kernel.nowUs, cause, deliver });
    if (this.#buffer.length > KEPT_MAX) this.#buffer.shift();
  }
}
