import type { Kernel } from '../../cluster/kernel/index.ts';
import { currentCause, isCauseHidden } from '../../cluster/kernel/index.ts';
import type { RequestBody, RequestRow } from './request-shape.ts';

/**
 * The row limit. Rows caused by the reader and rows of background traffic are counted separately,
 * because background traffic would otherwise soon evict the reader's rows.
 */
const ROWS_KEPT = 400;
/** Request and response bodies are truncated to this many characters. */
const TEXT_MAX = 20_000;

/** A row without the fields that the log assigns. */
export type NewRow = Omit<RequestRow, 'id' | 'atUs' | 'inputs'>;

interface Entry {
  row: RequestRow;
  readonly asked: unknown[];
  readonly answered: unknown[];
}

/** Stores the request log's rows, oldest first. It holds at most twice `ROWS_KEPT`. */
export class RequestLog {
  readonly #kernel: Kernel;
  readonly #entries = new Map<number, Entry>();
  #changed = new Set<number>();
  /** The IDs of rows caused by inputs, oldest first. `#others` has the rest. */
  readonly #caused: number[] = [];
  readonly #others: number[] = [];
  #next = 1;
  /** The virtual time of a buffered event, set only while it's being replayed. */
  #pastUs: number | undefined;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /** The virtual time of the event being logged. */
  get nowUs(): number {
    return this.#pastUs ?? this.#kernel.nowUs;
  }

  /** Runs `deliver` with the log's clock set back to `atUs`. */
  recall(atUs: number, deliver: () => void): void {
    this.#pastUs = atUs;
    deliver();
    this.#pastUs = undefined;
  }

  add(row: NewRow, asked?: unknown): number {
    const id = this.#next++;
    // Later changes to this ID are ignored, as they are for an evicted row.
    if (isCauseHidden()) return id;
    const inputs = currentCause()?.inputs ?? [];
    const entry = {
      row: { ...row, id, atUs: this.nowUs, inputs },
      asked: [],
      answered: [],
    };
    this.#entries.set(id, entry);
    this.#changed.add(id);
    const ids = inputs.length > 0 ? this.#caused : this.#others;
    if (ids.push(id) > ROWS_KEPT) this.#forget(ids.shift()!);
    if (asked !== undefined) this.appendBody(id, 'asked', asked);
    return id;
  }

  /** Updates a row. Does nothing if the row has been evicted. */
  change(id: number, change: Partial<NewRow>): void {
    const entry = this.#entries.get(id);
    if (entry === undefined) return;
    entry.row = { ...entry.row, ...change };
    this.#changed.add(id);
  }

  find(id: number): RequestRow | undefined {
    return this.#entries.get(id)?.row;
  }

  /** Appends a chunk to a row's request or response body, up to `PIECES_KEPT` chunks. */
  appendBody(id: number, side: 'asked' | 'answered', what: unknown): void {
    const chunks = this.#entries.get(id)?.[side];
    if (chunks !== undefined && chunks.length < PIECES_KEPT) chunks.push(what);
  }

  /** Returns the rows that were added or changed since the last call. */
  take(): readonly RequestRow[] {
    const changed = this.#changed;
    this.#changed = new Set();
    return [...changed].map((id) => this.#entries.get(id)!.row);
  }

  /** Makes the next `take` return every row. */
  markAllChanged(): void {
    this.#changed = new Set(this.#entries.keys());
  }

  /** Returns undefined if the row has been evicted. */
  bodyOf(id: number): RequestBody | undefined {
    const entry = this.#entries.get(id);
    return entry && { asked: textOf(entry.asked), answered: textOf(entry.answered) };
  }

  #forget(id: number): void {
    this.#entries.delete(id);
    this.#changed.delete(id);
  }
}

/** The number of chunks kept for each direction of a stream. */
const PIECES_KEPT = 20;

function textOf(chunks: readonly unknown[]): string {
  const text = chunks.map((one) => (typeof one === 'string' ? one : JSON.stringify(one, null, 2)));
  const whole = text.join('\n');
  return whole.length <= TEXT_MAX ? whole : `${whole.slice(0, TEXT_MAX)}\n… and more`;
}
