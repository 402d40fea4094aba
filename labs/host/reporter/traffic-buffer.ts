import { isCauseHidden, type TraceEvent } from '../../cluster/kernel/index.ts';
import type { Traffic } from '../../observers/scene-shape.ts';

/** The most messages that one scene carries. */
const MESSAGES_MAX = 120;

/** Collects the messages between hosts for the next scene. */
export class TrafficBuffer {
  readonly #messages: TraceEvent[] = [];

  add(event: TraceEvent): void {
    if ((event.kind !== 'send' && event.kind !== 'drop') || event.from === event.to) return;
    if (isCauseHidden()) return;
    // Trimming in batches keeps the cost per message low.
    if (this.#messages.push(event) > 2 * MESSAGES_MAX) this.#messages.splice(0, MESSAGES_MAX);
  }

  take(): Traffic[] {
    return this.#messages.splice(0).slice(-MESSAGES_MAX).map(trafficOf);
  }
}

function trafficOf({ atUs, from, to = '', what: kind, arrivesAtUs }: TraceEvent): Traffic {
  return { atUs, from, to, kind, ...(arrivesAtUs && { arrivesAtUs }) };
}
