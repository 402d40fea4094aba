import type { EventFact } from '../account/event-shape.ts';
import type { Health } from '../health/health-shape.ts';
import type { RANK } from './events/change.ts';

export type EventRanks = typeof RANK;

/** Something that changed between two scenes. Its words are made from its fact. */
export interface ClusterEvent {
  readonly fact: EventFact;
  /** Names it in a question to _Why?_. */
  readonly subject: string;
  /** A sentence about it, which is only ever shown. */
  readonly text: string;
  /** Set for a turning point, which is marked on the strips: `worker-1 NotReady`. */
  readonly label?: string;
  /** Higher is more important. */
  readonly rank: number;
}

/** A moment at which the health changed, or something happened. */
export interface HistoryEntry {
  readonly atUs: number;
  readonly health: Health;
  readonly events: readonly ClusterEvent[];
}
