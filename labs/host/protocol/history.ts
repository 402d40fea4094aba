import type { InsideName } from '../../lessons/kit/definition/steps.ts';
import type { HealthLevel } from '../../observers/health/health-shape.ts';
import type { HistoryEntry } from '../../observers/history/history-shape.ts';
import type { Story } from '../../observers/inside/inside-shape.ts';
import type { Scene } from '../../observers/scene-shape.ts';

export type * from '../../observers/health/health-shape.ts';
export type * from '../../observers/history/history-shape.ts';

/** A strip names an election, which ends by itself, apart from an outage. */
export type StripLevel = HealthLevel | 'electing';

/** A level that holds until the next change. Without one, there was nothing to measure. */
export interface LevelChange {
  readonly atUs: number;
  readonly level: HealthLevel | undefined;
}

/** An action or an event on the strips. */
export interface Mark {
  readonly atUs: number;
  /** Where labels collide, a fault's wins over an event's, and an event's over a command's. */
  readonly kind: 'fault' | 'event' | 'command';
  /** Two or three words, or '' for a mark that isn't worth any. */
  readonly label: string;
  /** In full, for a tooltip and for screen readers. */
  readonly text: string;
  /** For an action that can't have caused a failure: it only looked, or it undid a fault. */
  readonly intent?: 'probe' | 'repair';
  /** For a power switch. Those that move together share a label. */
  readonly power?: { readonly name: string; readonly isOn: boolean };
  /** For an event that follows its cause at once, and so may share the cause's label. */
  readonly effect?: { readonly isLoss: boolean; readonly isQuorum: boolean };
}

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

/** Asks for a `KeptInside` whenever this step's key task is done. It replaces the last request. */
export interface KeepInsideRequest {
  readonly type: 'keep-inside';
  readonly step: string;
}

/** An Inside view at a step's key moment. A later one for the same step replaces it. */
export interface KeptInside {
  readonly type: 'kept-inside';
  readonly step: string;
  readonly view: InsideName;
  /** When the key task ticked, which tells one attempt from another. */
  readonly doneUs: number;
  readonly scene: Scene;
  /** The API server's view has none, and is drawn from the scene. */
  readonly story?: Story;
}

/** Keeps the last entry from before `startUs`, since its health still holds then. */
export function mergeHistory(earlier: HistoryReply | undefined, later: HistoryReply): HistoryReply {
  const fromUs = later.entries[0]?.atUs ?? Infinity;
  const all = [...(earlier?.entries.filter(({ atUs }) => atUs < fromUs) ?? []), ...later.entries];
  const first = all.findLastIndex(({ atUs }) => atUs <= later.startUs);
  return { ...later, entries: all.slice(Math.max(0, first)) };
}
