import type { Cause } from './cause.ts';

/** A callback scheduled for a virtual time. Cancelling clears `run` but leaves the event queued. */
export interface Event {
  readonly atUs: number;
  readonly sequence: number;
  run: (() => void) | undefined;
  /** The user input that led to this event being scheduled: see cause.ts. */
  readonly cause: Cause | undefined;
}

export function isBefore(a: Event, b: Event): boolean {
  return a.atUs < b.atUs || (a.atUs === b.atUs && a.sequence < b.sequence);
}

/** A binary min-heap of events, ordered by time and then by sequence number. */
export class Heap {
  readonly #events: Event[] = [];

  get size(): number {
    return this.#events.length;
  }

  /** The earliest event that was not cancelled; drops cancelled ones on the way. */
  get first(): Event | undefined {
    for (;;) {
      const first = this.#events[0];
      if (first === undefined || first.run !== undefined) return first;
      this.removeFirst();
    }
  }

  add(event: Event): void {
    const events = this.#events;
    let at = events.length;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!isBefore(event, events[parent]!)) break;
      events[at] = events[parent]!;
      at = parent;
    }
    events[at] = event;
  }

  removeFirst(): void {
    const last = this.#events.pop();
    if (last !== undefined && this.#events.length > 0) this.#sink(last);
  }

  /** Replaces the root with `event` and sifts it down. */
  #sink(event: Event): void {
    const events = this.#events;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= events.length) break;
      if (child + 1 < events.length && isBefore(events[child + 1]!, events[child]!)) child++;
      if (!isBefore(events[child]!, event)) break;
      events[at] = events[child]!;
      at = child;
    }
    events[at] = event;
  }
}
