import type { HistoryEntry } from '../../observers/history/history-shape.ts';
import type { Scene } from '../../observers/scene-shape.ts';

export type * from '../../observers/health/health-shape.ts';
export type * from '../../observers/history/history-shape.ts';

export interface HistoryReply {
  readonly type: 'history';
  /** The earliest time that the lab can still show. */
  readonly startUs: number;
  /** They replace any entries from the time of the first one on. */
  readonly entries: readonly HistoryEntry[];
}

export interface LookBackRequest {
  readonly type: 'look-back';
  readonly atUs: number;
}

export interface PastReply {
  readonly type: 'past';
  /** The whole scene, with the requested time as its `atUs`. */
  readonly scene: Scene;
}

/** Keeps the last entry from before `startUs`, since its health still holds then. */
export function mergeHistory(earlier: HistoryReply | undefined, later: HistoryReply): HistoryReply {
  const fromUs = later.entries[0]?.atUs ?? Infinity;
  const all = [...(earlier?.entries.filter(({ atUs }) => atUs < fromUs) ?? []), ...later.entries];
  const first = all.findLastIndex(({ atUs }) => atUs <= later.startUs);
  return { ...later, entries: all.slice(Math.max(0, first)) };
}
