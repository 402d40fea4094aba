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

interface Kept {
  readonly atUs: number;
  readonly cause: Cause;
  readonly tell: (wire: TrafficDecoder) => void;
}

/**
 * Buffers the network events that inputs caused, in case the reader opens the request log later.
 * Decoding is deferred because it takes a fifth of an idle lab's CPU time, and most readers never
 * open the log.
 */
export class TrafficRecorder implements Tap {
  readonly #kernel: Kernel;
  readonly #kept: Kept[] = [];
  #wire: TrafficDecoder | undefined;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
    kernel.network.taps.push(this);
  }

  /** Replays the buffer to `wire`, then forwards live events. Pass undefined to stop. */
  playTo(wire: TrafficDecoder | undefined): void {
    this.#wire = wire;
    if (wire === undefined) return;
    for (const { atUs, cause, tell } of this.#kept) {
      withCause(cause, () => wire.log.recall(atUs, () => tell(wire)));
    }
  }

  dialling(): void {
    // A connection only gets a row once its result is known.
  }

  dialled(process: Process, wanted: Destination, result: Connection | DialError): void {
    this.#wire?.dialled(process, wanted, result);
    this.#maybeKeep((wire) => wire.dialled(process, wanted, result));
  }

  sent(from: Connection, to: Connection, message: Message, arrivesAtUs: number | undefined): void {
    this.#wire?.sent(from, to, message, arrivesAtUs);
    if (currentCause() === undefined || message.kind.startsWith('raft/')) return;
    this.#maybeKeep((wire) => wire.sent(from, to, message, arrivesAtUs));
  }

  ended(connection: Connection, why: ConnectionEnd): void {
    this.#wire?.ended(connection, why);
    this.#maybeKeep((wire) => wire.ended(connection, why));
  }

  datagram(sent: SentDatagram): void {
    this.#wire?.datagram(sent);
    this.#maybeKeep((wire) => wire.datagram(sent));
  }

  #maybeKeep(tell: (wire: TrafficDecoder) => void): void {
    const cause = currentCause();
    if (cause === undefined) return;
    this.#kept.push({ atUs: this.#kernel.nowUs, cause, tell });
    if (this.#kept.length > KEPT_MAX) this.#kept.shift();
  }
}
