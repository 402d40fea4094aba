import { hash32 } from './random.ts';

/**
 * One entry in the trace. `what` is a short label, such as a message kind, a program name or a
 * fault name.
 */
export interface TraceEvent {
  readonly atUs: number;
  readonly kind:
    'send' | 'drop' | 'spawn' | 'exit' | 'power' | 'link' | 'role' | 'command' | 'note' | 'panic';
  /** A machine, or `machine/process`. */
  readonly from: string;
  readonly to?: string;
  readonly what: string;
  /** The arrival time, for 'send' events. */
  readonly arrivesAtUs?: number;
  /** The exit status (`$?`), for 'command' events. */
  readonly code?: number;
  /** When the line was entered, for 'command' events, which come when it has ended. */
  readonly startedAtUs?: number;
}

/** How many of the latest events are kept. */
export const TRACE_CAPACITY = 4_096;

/**
 * A ring buffer of recent events, plus a running hash of all events. Two runs with the same hash
 * had the same events in the same order.
 */
export class Trace {
  readonly #ring: TraceEvent[] = [];
  readonly #observers: ((event: TraceEvent) => void)[] = [];
  #count = 0;
  #high = 0x811c9dc5;
  #low = 0x1b873593;

  /** The total number of events, including those no longer in the buffer. */
  get count(): number {
    return this.#count;
  }

  add(event: TraceEvent): void {
    const { arrivesAtUs = 0, atUs, code = 0, from, kind, to = '', what } = event;
    this.#mix(atUs);
    this.#mix(arrivesAtUs);
    this.#mix(code);
    this.#mix(kind === 'send' ? SEND_HASH : hashOf(kind));
    const fromHash = hashOf(from);
    this.#mix(fromHash);
    this.#mix(to === from ? fromHash : hashOf(to));
    this.#mix(hashOf(what));
    this.#ring[this.#count % TRACE_CAPACITY] = event;
    this.#count++;
    for (const observe of this.#observers) observe(event);
  }

  /** Mixes an integer into both halves of the hash. */
  #mix(value: number): void {
    let low = Math.imul(this.#low ^ value, 0x85ebca6b);
    low ^= (low >>> 15) ^ Math.floor(value / 4_294_967_296);
    this.#low = low;
    const high = Math.imul(this.#high ^ low ^ value, 0xc2b2ae35);
    this.#high = high ^ (high >>> 13);
  }

  /** Calls `observe` synchronously for each new event. It must not affect the simulation. */
  observe(observe: (event: TraceEvent) => void): void {
    this.#observers.push(observe);
  }

  /** Returns the events from index `since` on that are still in the buffer, oldest first. */
  since(since: number): TraceEvent[] {
    const events: TraceEvent[] = [];
    for (let at = Math.max(since, this.#count - TRACE_CAPACITY); at < this.#count; at++) {
      events.push(this.#ring[at % TRACE_CAPACITY]!);
    }
    return events;
  }

  /** The hash of all events so far, as 16 hex digits. */
  get hash(): string {
    const digits = (half: number): string => (half >>> 0).toString(16).padStart(8, '0');
    return digits(this.#high) + digits(this.#low);
  }
}

/** The size of the string hash cache. The same few names and kinds recur constantly. */
const HASHES_KEPT = 4_096;
const hashes = new Map<string, number>();
const SEND_HASH = hash32('send');

function hashOf(text: string): number {
  const known = hashes.get(text);
  if (known !== undefined) return known;
  if (hashes.size >= HASHES_KEPT) hashes.clear();
  const hash = hash32(text);
  hashes.set(text, hash);
  return hash;
}
