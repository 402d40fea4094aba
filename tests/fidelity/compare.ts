import { mask } from './mask.ts';
import type { RecordedCase } from './recorded-case.ts';

export type Outcome = Required<Pick<RecordedCase, 'stdout' | 'stderr' | 'code' | 'seconds'>>;

/** Whether the recording includes its output, and two real runs agreed on that output. */
export function isComparable({ held, volatile, stdout }: RecordedCase): boolean {
  return !held && !volatile && stdout !== undefined;
}

/** Normalizes an outcome for comparison. Durations under 3 s are ignored. */
export function comparable(recorded: RecordedCase, outcome: Partial<Outcome>): unknown {
  const isOrdered = /etcdctl (watch|txn)|--prev-kv|get .*--order/.test(recorded.cmd);
  return {
    stdout: mask(outcome.stdout ?? '', isOrdered),
    stderr: mask(outcome.stderr ?? '', isOrdered),
    code: outcome.code,
    isInTime: isInTime(recorded.seconds ?? 0, outcome.seconds ?? 0),
  };
}

function isInTime(recorded: number, got: number): boolean {
  return recorded < 3 || Math.abs(got - recorded) <= Math.max(1, 0.2 * recorded);
}
