import type { TrafficRecorder } from '../../observers/requests/recorder.ts';
import { TrafficDecoder } from '../../observers/requests/index.ts';
import type { Input, LabReply, LabRequest } from '../protocol/protocol.ts';
import type { Session } from '../session.ts';

/** The minimum interval between batches of rows. */
const ROWS_MS = 150;

/** Sends the page new requests between components, while the Requests pane is visible. */
export class RequestReport {
  readonly #session: Session;
  readonly #tape: TrafficRecorder;
  readonly #now: () => number;
  readonly #reply: (reply: LabReply) => void;
  #decoder: TrafficDecoder | undefined;
  #mode: 'shown' | 'kept' | 'off' = 'off';
  #sentMs = -ROWS_MS;

  /** @param now The host's real clock, in milliseconds. */
  constructor(
    session: Session,
    tape: TrafficRecorder,
    now: () => number,
    reply: (reply: LabReply) => void,
  ) {
    this.#session = session;
    this.#tape = tape;
    this.#now = now;
    this.#reply = reply;
  }

  handleRequest(request: Extract<LabRequest, { type: 'wire' | 'ask-body' }>): void {
    switch (request.type) {
      case 'wire':
        this.#mode = request.look;
        this.#maybeTap();
        if (this.#decoder) this.#decoder.hasRaft = request.hasRaft;
        break;
      case 'ask-body': {
        const { row } = request;
        const body = this.#decoder?.log.bodyOf(row);
        this.#reply({ type: 'body', row, ...(body && { body }) });
        break;
      }
    }
  }

  report(): void {
    const nowMs = this.#now();
    if (!this.#decoder || this.#mode !== 'shown' || nowMs - this.#sentMs < ROWS_MS) return;
    this.#sentMs = nowMs;
    const rows = this.#decoder.log.take();
    if (rows.length === 0) return;
    const numbers = new Set(rows.flatMap(({ inputs }) => inputs));
    const inputs = [...numbers].flatMap((number): [number, Input][] => {
      const recorded = this.#session.record[number - 1];
      return recorded === undefined ? [] : [[number, recorded.input]];
    });
    this.#reply({ type: 'wire', rows, inputs });
  }

  /** Starts or stops capturing, so that it runs only while the page needs it. */
  #maybeTap(): void {
    const isWanted = this.#mode !== 'off';
    if (isWanted === (this.#decoder !== undefined)) return;
    this.#decoder = isWanted ? new TrafficDecoder(this.#session.cluster.kernel) : undefined;
    this.#tape.playTo(this.#decoder);
  }
}
