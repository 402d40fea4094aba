import type { Health } from '../health/health-shape.ts';

/** Something that changed between two scenes. */
export interface ClusterEvent {
  /** What changed. A later event with the same subject replaces this one. */
  readonly subject: string;
  /** A sentence about it. */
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
