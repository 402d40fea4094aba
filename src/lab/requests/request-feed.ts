import { signal } from '@preact/signals';
import type {
  Input,
  LabReply,
  RequestBody,
  RequestRow,
} from '../../../labs/host/protocol/protocol.ts';
import { describeInput } from '../session/records/describe-input.ts';
import type { LabSession } from '../session/lab-session.ts';

/** The row limit, chosen to keep useful history while staying fast to render. */
const ROWS_KEPT = 400;

/** The row filter: everything, the latest command's requests, or those of one input by number. */
export type RowFilter = 'all' | 'latest' | number;

/** The state of the Requests tab. */
export class RequestFeed {
  readonly rows = signal<readonly RequestRow[]>([]);
  readonly isPaused = signal(false);
  readonly hasRaft = signal(false);
  /** With 'latest', every row is shown until a command causes a request. */
  readonly only = signal<RowFilter>('latest');
  /** The input number of the latest command or fault that caused a request. */
  readonly latest = signal<number | undefined>(undefined);
  /** The request and response bodies of the expanded row. */
  readonly body = signal<{ readonly row: number; readonly body?: RequestBody } | undefined>(
    undefined,
  );
  readonly #session: LabSession;
  readonly #inputs = new Map<number, Input>();
  /** The id of the last row that the reader cleared. */
  #cleared = 0;
  #isShown = false;
  #arrived: RequestRow[] = [];

  constructor(session: LabSession) {
    this.#session = session;
    session.onRequestLog.add(this.#handleReply);
  }

  /** The input that the rows are filtered by, or undefined if all are shown. */
  get shownInput(): number | undefined {
    const { value } = this.only;
    if (value === 'all') return undefined;
    return value === 'latest' ? this.latest.value : value;
  }

  close(): void {
    this.#session.onRequestLog.delete(this.#handleReply);
    this.#ask('off');
  }

  /** The lab only sends rows while the Requests tab is visible. */
  show(isShown: boolean): void {
    this.#isShown = isShown;
    this.#ask();
  }

  pause(isPaused: boolean): void {
    this.isPaused.value = isPaused;
    this.#ask();
  }

  addRaft(hasRaft: boolean): void {
    this.hasRaft.value = hasRaft;
    this.#ask();
  }

  clear(): void {
    this.#cleared = this.rows.value.at(-1)?.id ?? this.#cleared;
    this.rows.value = [];
  }

  askBody(row: number): void {
    this.body.value = undefined;
    this.#session.ask({ type: 'ask-body', row });
  }

  /** Describes an input, for example `` `kubectl get pods` on workstation ``. */
  nameOf(number: number): string {
    const input = this.#inputs.get(number);
    return input === undefined ? 'an earlier command' : describeInput(input);
  }

  #ask(mode: 'shown' | 'kept' | 'off' = this.#isShown && !this.isPaused.value ? 'shown' : 'kept') {
    this.#session.ask({ type: 'wire', look: mode, hasRaft: this.hasRaft.value });
  }

  readonly #handleReply = (reply: Extract<LabReply, { type: 'wire' | 'body' }>): void => {
    if (reply.type === 'body') {
      this.body.value = reply;
      return;
    }
    for (const [number, input] of reply.inputs) {
      this.#inputs.set(number, input);
      const isDone = input.type === 'type' || input.type === 'fault';
      if (isDone && number > (this.latest.value ?? 0)) this.latest.value = number;
    }
    // Batch the rows, because a slow device that rendered after every reply would fall behind.
    if (this.#arrived.length === 0) setTimeout(this.#addArrived);
    this.#arrived = this.#arrived.concat(reply.rows);
  };

  readonly #addArrived = (): void => {
    const known = new Map(this.rows.value.map((row) => [row.id, row]));
    for (const row of this.#arrived.splice(0)) if (row.id > this.#cleared) known.set(row.id, row);
    this.rows.value = keep([...known.values()]);
  };
}

/**
 * Keeps the newest rows. Those caused by inputs have their own quota, so that background traffic
 * can't push them out.
 */
function keep(rows: RequestRow[]): RequestRow[] {
  rows.sort((a, b) => a.id - b.id);
  if (rows.length <= ROWS_KEPT) return rows;
  const caused = rows.filter(({ inputs }) => inputs.length > 0).slice(-ROWS_KEPT);
  const others = rows.filter(({ inputs }) => inputs.length === 0).slice(-ROWS_KEPT);
  return [...caused, ...others].sort((a, b) => a.id - b.id);
}
