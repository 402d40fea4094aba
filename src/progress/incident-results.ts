/* The incidents that this reader has resolved. Stored format: incidents 1. */
import { announceProgress } from './passed-steps.ts';
import { readStoredJson, writeStoredJson } from '../storage/stored.ts';

export const RESULTS_PREFIX = 'quorate:incidents:1:';

/** One attempt that passed the check. */
export interface IncidentResult {
  readonly attempt: string;
  /** Counted from 1, in the order of the incident's causes. */
  readonly cause: number;
  /** From 0 to 3. */
  readonly hints: number;
  readonly isSolutionShown: boolean;
  /** Simulated seconds from when the reader was paged until the check passed. */
  readonly seconds: number;
  /** The day, as `2026-12-31`. */
  readonly date: string;
}

export function isIncidentResult(value: unknown): value is IncidentResult {
  const { attempt, cause, hints, isSolutionShown, seconds, date } = Object(value);
  return (
    [attempt, date].every((text) => typeof text === 'string') &&
    [cause, hints, seconds].every((number) => Number.isSafeInteger(number) && number >= 0) &&
    typeof isSolutionShown === 'boolean'
  );
}

export function readResults(incident: string): readonly IncidentResult[] {
  const stored = readStoredJson(RESULTS_PREFIX + incident);
  return Array.isArray(stored) ? stored.filter(isIncidentResult) : [];
}

/** Stores only the first result of each attempt, because the reader then sees the debrief. */
export function addResults(incident: string, results: readonly IncidentResult[]): void {
  const all = [...readResults(incident)];
  const count = all.length;
  for (const result of results) {
    if (!all.some(({ attempt }) => attempt === result.attempt)) all.push(result);
  }
  if (all.length === count) return;
  writeStoredJson(RESULTS_PREFIX + incident, all);
  announceProgress();
}
