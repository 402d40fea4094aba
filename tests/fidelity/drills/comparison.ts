import { measures, type Measure, type SummariesByProbe } from './measures.ts';
import type { Recording } from './recorded.ts';

/** One measure's recorded values and its simulated distribution. */
export interface Comparison {
  readonly measure: string;
  readonly recorded: readonly ComparedValue[];
  /** Undefined if no drill produced a value. */
  readonly simulated: Spread | undefined;
}

export interface ComparedValue {
  readonly recording: string;
  readonly value: number;
  /** Whether the value is between p5 and p95, within the measure's resolution. */
  readonly isHit: boolean;
}

export interface Spread {
  readonly p5: number;
  readonly median: number;
  readonly p95: number;
}

export function compare(
  recordings: readonly Recording[],
  drills: readonly SummariesByProbe[],
): Comparison[] {
  return measures
    .map((measure) => compareMeasure(measure, recordings, drills))
    .filter(({ recorded, simulated }) => recorded.length > 0 || simulated !== undefined);
}

function compareMeasure(
  { name, of, resolution }: Measure,
  recordings: readonly Recording[],
  drills: readonly SummariesByProbe[],
): Comparison {
  const values = drills.map(of).filter((value) => value !== undefined);
  const simulated = values.length > 0 ? spreadOf(values) : undefined;
  const recorded: ComparedValue[] = [];
  for (const { name: recording, summaries } of recordings) {
    const value = of(summaries);
    if (value === undefined) continue;
    const isHit =
      simulated !== undefined &&
      value >= simulated.p5 - resolution &&
      value <= simulated.p95 + resolution;
    recorded.push({ recording, value, isHit });
  }
  return { measure: name, recorded, simulated };
}

function spreadOf(values: readonly number[]): Spread {
  const sorted = [...values].sort((a, b) => a - b);
  const at = (share: number): number => sorted[Math.round(share * (sorted.length - 1))]!;
  return { p5: at(0.05), median: at(0.5), p95: at(0.95) };
}

/** A kind of error, and the fraction of drills (0 to 1) in which it occurred. */
export interface KindComparison {
  /** For example, `fails: EOF` (through the load balancer) or `readyz fails: refused`. */
  readonly what: string;
  /** The recordings that contain this error. */
  readonly recordings: readonly string[];
  readonly share: number;
  readonly isHit: boolean;
}

const RARE_SHARE = 0.05;

/**
 * Compares the kinds of error. A recorded kind matches if it occurs in more than 5 % of the drills,
 * and an unrecorded kind matches if it's absent from more than 5 %.
 */
export function compareKinds(
  recordings: readonly Recording[],
  drills: readonly SummariesByProbe[],
): KindComparison[] {
  const seen = drills.map(kindsOf);
  const known = recordings.map(({ name, summaries }) => ({ name, kinds: kindsOf(summaries) }));
  const all = new Set([...seen, ...known.map(({ kinds }) => kinds)].flatMap((of) => [...of]));
  return [...all].sort().map((what) => {
    const having = known.filter(({ kinds }) => kinds.has(what)).map(({ name }) => name);
    const share = seen.filter((kinds) => kinds.has(what)).length / drills.length;
    const isHit = having.length > 0 ? share > RARE_SHARE : share < 1 - RARE_SHARE;
    return { what, recordings: having, share, isHit };
  });
}

function kindsOf(summaries: SummariesByProbe): Set<string> {
  const named = (part: string, verb: string): string[] =>
    [...summaries]
      .filter(([name]) => name.includes(part))
      .flatMap(([, { kinds }]) => [...kinds].map((kind) => `${verb}: ${kind}`));
  return new Set([...named('lb.', 'fails'), ...named('.readyz', 'readyz fails')]);
}
