import { listKeys, readStoredJson } from '../storage/stored.ts';

/** The number in each key is a format version. Increment it when the value's shape changes. */
export const STEPS_PREFIX = 'quorate:progress:1:';
/** Pages that are checked off by hand are stored as this lab's steps, so they're exported too. */
export const CHECKED_OFF = 'checked-off-pages';
export const EDITION_PREFIX = 'quorate:lab-edition:1:';
/** The copy of a Markdown lab's file, with its title. */
export const LAB_FILE_PREFIX = 'quorate:lab-file:1:';
const CHANGED = 'quorate:progress-changed';

/** The ids of the steps of a lesson that this reader has ever passed. */
export function readProgress(lesson: string): readonly string[] {
  const stored = readStoredJson(STEPS_PREFIX + lesson);
  if (!Array.isArray(stored)) return [];
  return stored.filter((id): id is string => typeof id === 'string');
}

/** The ids of the labs in which this reader has passed a step. */
export function listStartedLabs(): string[] {
  return listKeys()
    .filter((key) => key.startsWith(STEPS_PREFIX))
    .map((key) => key.slice(STEPS_PREFIX.length))
    .filter((lab) => readProgress(lab).length > 0);
}

export type LabStep = readonly [lab: string, step: string];

export function hasPassed(step: LabStep | undefined, readSteps = readProgress): boolean {
  return step !== undefined && readSteps(step[0]).includes(step[1]);
}

/**
 * The edition of a lab that this reader has to complete. Progress with no stored edition counts as
 * edition 1, which requires only the lab's original steps.
 */
export function readEdition(lesson: string): number {
  return Number(readStoredJson(EDITION_PREFIX + lesson)) || 1;
}

export function announceProgress(): void {
  // Node tests have no window.
  globalThis.dispatchEvent?.(new Event(CHANGED));
}

/** Calls `listener` whenever progress may have changed, in this tab or another. */
export function onProgress(listener: () => void): void {
  for (const type of [CHANGED, 'pageshow', 'storage']) addEventListener(type, listener);
}
