import { announceProgress } from '../passed-steps.ts';
import { readStoredJson, writeStoredJson } from '../../storage/stored.ts';

export const PRACTICE_PREFIX = 'quorate:';

/** One kind of value that practice keeps in the browser and in the progress file. */
export interface StoredFormat<T> {
  /** Its name and number, which start its keys: `review:1`. */
  readonly id: string;
  readonly isValid: (value: unknown) => value is T;
  /** Importing the same value a second time must change nothing. */
  merge(local: T, imported: T): T;
}

export function keyOf({ id }: { id: string }, name: string): string {
  return `${PRACTICE_PREFIX}${id}:${name}`;
}

export function readValue<T>(format: StoredFormat<T>, name: string): T | undefined {
  const value = readStoredJson(keyOf(format, name));
  return format.isValid(value) ? value : undefined;
}

/** Read the value just before you change it, because another tab may have written it. */
export function writeValue<T>(format: StoredFormat<T>, name: string, value: T): void {
  writeStoredJson(keyOf(format, name), value);
  announceProgress();
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

/** A timestamp for ordering, which moves forward even if the clock has been set back. */
export function nextOrder(earlier: readonly { order: number }[], nowMs: number): number {
  return Math.max(nowMs, ...earlier.map(({ order }) => order + 1));
}
