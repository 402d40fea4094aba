/* A reader's progress in a form that doesn't depend on where the site is hosted. */
import { isIncidentResult, type IncidentResult } from './incident-results.ts';

/** By question: the first answer, then the latest if it differs. Includes predictions. */
export type Answers = Readonly<Record<string, readonly string[]>>;

export interface PageProgress {
  readonly answers: Answers;
  /** Predictions with a guess whose answer hasn't been shown yet. */
  readonly pending: readonly string[];
  /** Predictions whose answer was shown without a guess. */
  readonly revealed: readonly string[];
}

export interface Progress {
  /** The ids of the passed steps, by lab. */
  readonly labs: Readonly<Record<string, readonly string[]>>;
  /** By URL path without the site's base path: `/quorum/`. */
  readonly pages: Readonly<Record<string, PageProgress>>;
  readonly incidents: Readonly<Record<string, readonly IncidentResult[]>>;
  /** The edition of each lab that the reader has to complete. Labs on edition 1 are omitted. */
  readonly editions?: Readonly<Record<string, number>>;
  /** Review, checkpoints, the drill and on-call checks, by storage key without `quorate:`. */
  readonly practice?: Readonly<Record<string, unknown>>;
}

/** An error whose message is written for the reader and can be shown unchanged. */
export class ProgressError extends Error {}

/** The name of a lab or incident, which becomes the end of a storage key. */
export function isName(name: string): boolean {
  return /^[^\p{C}:]{1,200}$/u.test(name);
}

export function isPagePath(path: string): boolean {
  return isName(path) && path.startsWith('/') && path.endsWith('/');
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isStrings(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}

export function isEdition(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 1;
}

export function isAnswers(value: unknown): value is Answers {
  const isAnswer = (one: unknown): boolean => isStrings(one) && [1, 2].includes(one.length);
  return isRecord(value) && Object.values(value).every(isAnswer);
}

export function isResults(value: unknown): value is IncidentResult[] {
  return Array.isArray(value) && value.every(isIncidentResult);
}
