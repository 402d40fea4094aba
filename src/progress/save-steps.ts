import type { LessonText } from '../../labs/lessons/steps.ts';
import { requestPersistence } from '../lab/browser-storage/persistence.ts';
import {
  announceProgress,
  EDITION_PREFIX,
  readEdition,
  readProgress,
  STEPS_PREFIX,
} from '../lab/browser-storage/progress.ts';
import { writeStored } from '../lab/browser-storage/stored.ts';
import { outlineLab } from './lab-outline.ts';
import { findNewSteps } from './new-steps.ts';

/** Adds to the stored steps: a passed step counts, whatever happens to the lab afterwards. */
export function saveSteps(words: LessonText, passed: readonly string[]): void {
  const known = readProgress(words.id);
  const all = [...new Set([...known, ...passed])];
  if (all.length === known.length) return;
  const latest = Math.max(...words.steps.map(({ edition = 1 }) => edition));
  // Only a reader who had already finished stays on an earlier edition.
  if (latest > readEdition(words.id) && findNewSteps(outlineLab(words)).length === 0) {
    writeStored(EDITION_PREFIX + words.id, latest);
  }
  writeStored(STEPS_PREFIX + words.id, all);
  announceProgress();
  requestPersistence();
}
