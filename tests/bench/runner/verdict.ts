/* Decides what fails a run. Nothing here measures or prints. */
import type { Figure } from '../figure.ts';
import { median } from '../measures/median.ts';

/** How much slower than the other build a time may be. ../README.md has the calibration. */
export const SLOWDOWN_MAX = 1.25;

export interface Verdict {
  readonly id: string;
  /** Only `failed` changes the exit code. */
  readonly status: 'ok' | 'failed' | 'over-target' | 'improved';
  readonly limit?: number;
  /** A sentence for the summary, unless the status is `ok`. */
  readonly note?: string;
}

export interface Baseline {
  /** The major version of Node that measured the values. */
  readonly node: number;
  readonly values: Readonly<Record<string, number>>;
}

const format = (value: number): string => value.toLocaleString('en-US');

export function judge(figure: Figure, value: number, baseline: Baseline, node: number): Verdict {
  const { id, unit, budget, target, isRate } = figure;
  const amount = `${format(value)} ${unit}`;
  // A broken meter reads zero, which would be within every limit.
  if (!(value > 0)) return { id, status: 'failed', note: `${amount} isn't a valid measurement` };
  if (budget !== undefined && value > budget) {
    const note = `${amount} is over the budget of ${format(budget)}`;
    return { id, status: 'failed', limit: budget, note };
  }
  if (figure.marginPercent !== undefined) return judgeCount(figure, value, baseline, node);
  if (budget !== undefined) return { id, status: 'ok', limit: budget };
  if (target === undefined) return { id, status: 'ok' };
  if (isRate ? value >= target : value <= target) return { id, status: 'ok', limit: target };
  const note = `${amount}, and the target is at ${isRate ? 'least' : 'most'} ${format(target)}`;
  return { id, status: 'over-target', limit: target, note };
}

function judgeCount(figure: Figure, value: number, baseline: Baseline, node: number): Verdict {
  const { id, unit, budget = Infinity, marginPercent = 0, dependsOnNode } = figure;
  const recorded = baseline.values[id];
  if (recorded === undefined) return { id, status: 'failed', note: 'it has no baseline yet' };
  const limit = Math.min(budget, Math.ceil((recorded * (100 + marginPercent)) / 100));
  const percent = Math.abs((value / recorded - 1) * 100).toFixed(1);
  const side = value > recorded ? 'above' : 'below';
  const change = `${format(value)} ${unit}: ${percent}% ${side} its baseline, ${format(recorded)}`;
  const isComparable = !dependsOnNode || node === baseline.node;
  if (value > limit) {
    return isComparable
      ? { id, status: 'failed', limit, note: `${change}, and the margin is ${marginPercent}%` }
      : { id, status: 'over-target', limit, note: `${change}, which is for Node ${baseline.node}` };
  }
  const isImproved = isComparable && value < (recorded * (100 - marginPercent)) / 100;
  return isImproved ? { id, status: 'improved', limit, note: change } : { id, status: 'ok', limit };
}

/** One value from each build, measured one right after the other. */
export interface Pair {
  readonly ours: number;
  readonly theirs: number;
}

/** Uses the ratio within each pair, which a slow change in the machine's load doesn't affect. */
export function judgePairs({ id, isRate }: Figure, pairs: readonly Pair[]): Verdict & Slowdown {
  const ratio = median(pairs.map(({ ours, theirs }) => (isRate ? theirs / ours : ours / theirs)));
  const slowdown = Math.round(ratio * 100) / 100;
  if (slowdown <= SLOWDOWN_MAX) return { id, status: 'ok', slowdown };
  const note = `takes ${slowdown} times as long as the other build; the limit is ${SLOWDOWN_MAX}`;
  return { id, status: 'failed', slowdown, note };
}

interface Slowdown {
  readonly slowdown: number;
}

const headings = {
  improved: 'Below the baseline. Run `npm run bench -- --update` to keep the gain:',
  'over-target':
    "Missed a target, which doesn't fail the run. Check on an idle machine, or with --against:",
  failed: 'Failed. If a count grew on purpose, record it with `npm run bench -- WORD --update`:',
};

export function formatSummary(verdicts: readonly Verdict[], seconds: number): string {
  const having = (wanted: string): Verdict[] => verdicts.filter(({ status }) => status === wanted);
  const sections = Object.entries(headings).flatMap(([status, heading]) => {
    const lines = having(status).map(({ id, note }) => `  ${id}: ${note}`);
    return lines.length === 0 ? [] : [heading, ...lines];
  });
  const figures = verdicts.length === 1 ? '1 figure' : `${verdicts.length} figures`;
  const counts = `${having('failed').length} failed, ${having('over-target').length} over target`;
  return [...sections, `bench: ${figures} in ${Math.round(seconds)} s, ${counts}`].join('\n');
}
