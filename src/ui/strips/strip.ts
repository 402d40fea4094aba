import type { LevelChange, Mark, StripLevel } from '../../../labs/host/protocol/history.ts';

export type { LevelChange, Mark };

export interface Strip {
  readonly name: string;
  /** Oldest first. They may repeat a level, and start before the time that's shown. */
  readonly changes: readonly { readonly atUs: number; readonly level: StripLevel | undefined }[];
}

export interface Period {
  readonly fromUs: number;
  readonly untilUs: number;
}

export interface Span extends Period {
  readonly level: StripLevel;
  /** It began before the period that's shown. */
  readonly isContinued: boolean;
}

export const LEVEL_NAMES: Readonly<Record<StripLevel, string>> = {
  up: 'Up',
  partial: 'Some fail',
  'read-only': 'Read-only',
  electing: 'Electing',
  down: 'Down',
  running: 'Running',
  unknown: 'Unknown',
};

export function levelAt({ changes }: Strip, atUs: number): StripLevel | undefined {
  return changes.findLast((change) => change.atUs <= atUs)?.level;
}

export function spansOf({ changes }: Strip, period: Period): Span[] {
  const distinct = changes.filter(({ level }, at) => level !== changes[at - 1]?.level);
  return distinct.flatMap(({ atUs, level }, at) => {
    const endUs = distinct[at + 1]?.atUs ?? Infinity;
    if (!level || endUs <= period.fromUs || atUs > period.untilUs) return [];
    return {
      level,
      isContinued: atUs < period.fromUs,
      fromUs: Math.max(atUs, period.fromUs),
      untilUs: Math.min(endUs, period.untilUs),
    };
  });
}

/** `API: down for 1 min 5 s`. A span that's still going on has no length yet. */
export function formatSpan(name: string, span: Span, period: Period): string {
  const state = `${name}: ${LEVEL_NAMES[span.level].toLowerCase()}`;
  if (span.untilUs >= period.untilUs) return state;
  const seconds = Math.max(1, Math.round((span.untilUs - span.fromUs) / 1_000_000));
  const minutes = seconds < 60 ? '' : `${Math.floor(seconds / 60)} min `;
  return `${state} for ${span.isContinued ? 'another ' : ''}${minutes}${seconds % 60} s`;
}

/** The marks and the changes of level, oldest first. The handle's keys move between them. */
export function listMoments(
  strips: readonly Strip[],
  marks: readonly Mark[],
  period: Period,
): Pick<Mark, 'atUs' | 'text'>[] {
  const changes = strips.flatMap((strip) =>
    spansOf(strip, period).map((span) => ({
      atUs: span.fromUs,
      text: formatSpan(strip.name, span, period),
    })),
  );
  return [...marks, ...changes].sort((one, other) => one.atUs - other.atUs);
}
