/*
 * A reader's latest tries at one question, or one cause in the drill. Schedules are computed from
 * these, so two devices' histories merge by union. Stored formats: review 1 and diagnosis 1.
 */
import { isCount, nextOrder, readValue, writeValue, type StoredFormat } from './stored-format.ts';

/** Twice what it takes to reach the longest interval. */
const TRIES_MAX = 10;

export interface Try {
  /** Identifies the try, and sorts it: see `nextOrder`. */
  readonly order: number;
  /** What the device's clock said. */
  readonly atMs: number;
  readonly isRight: boolean;
  readonly isCheckpoint?: true;
}

export type History = readonly Try[];

function isTry(value: unknown): value is Try {
  const { order, atMs, isRight } = Object(value);
  return isCount(order) && isCount(atMs) && typeof isRight === 'boolean';
}

function merge(local: History, imported: History): History {
  const isNew = (one: Try): boolean =>
    !local.some(({ atMs, order }) => order === one.order && atMs === one.atMs);
  const all = [...local, ...imported.filter(isNew)];
  return all.toSorted((a, b) => a.order - b.order || a.atMs - b.atMs).slice(-TRIES_MAX);
}

const isValid = (value: unknown): value is History => Array.isArray(value) && value.every(isTry);

export const reviewFormat: StoredFormat<History> = { id: 'review:1', isValid, merge };
export const diagnosisFormat: StoredFormat<History> = { id: 'diagnosis:1', isValid, merge };

export function addTry(format: StoredFormat<History>, name: string, one: Omit<Try, 'order'>): void {
  const history = readValue(format, name) ?? [];
  writeValue(format, name, merge(history, [{ order: nextOrder(history, one.atMs), ...one }]));
}

/** When a question on a page was last answered. questions/answers.ts writes it. */
export const answerTimeFormat: StoredFormat<number> = {
  id: 'answer-time:1',
  isValid: isCount,
  merge: Math.max,
};
