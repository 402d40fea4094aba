import type { Health } from '../health/health-shape.ts';
import type { RANK } from './events/change.ts';

export type EventRanks = typeof RANK;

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
  readonly pod?: PodChange;
}

/** The first of `count` pods that changed in the same way. */
export interface PodChange {
  readonly change: 'created' | 'assigned' | 'restarted' | 'deleted';
  readonly count: number;
  readonly namespace: string;
  readonly name: string;
  /** Its workload's name. */
  readonly owner?: string;
  readonly replicaSet?: string;
}

/** A moment at which the health changed, or something happened. */
export interface HistoryEntry {
  readonly atUs: number;
  readonly health: Health;
  readonly events: readonly ClusterEvent[];
}
