/*
 * Each version of a draft is a lab of its own, with its own saved record. Marking those that only
 * /create/ has run lets it remove the old ones without touching a lab that a reader is working on.
 */
import { listKeys, readStoredJson, writeText } from '../../storage/stored.ts';
import { removeSavedLab } from './saved-files.ts';

/** What all of /create/'s keys start with. */
export const DRAFTS_PREFIX = 'quorate:lab-drafts:1:';

/** A lab's id follows. The value is when it was last run, in milliseconds since 1970. */
const TRIAL_PREFIX = `${DRAFTS_PREFIX}trial:`;
/** More than one, because other tabs may be running theirs. */
export const TRIALS_KEPT = 5;

/** Call before the lab opens. A lab that's already saved, and isn't a trial, stays the reader's. */
export function startTrial(lab: string): void {
  const own = listKeys().filter((key) => key.includes(`:${lab}`));
  if (own.length === 0 || own.includes(TRIAL_PREFIX + lab)) {
    writeText(TRIAL_PREFIX + lab, String(Date.now()));
  }
  const expired = listKeys()
    .filter((key) => key.startsWith(TRIAL_PREFIX) && key !== TRIAL_PREFIX + lab)
    .toSorted((one, other) => Number(readStoredJson(other)) - Number(readStoredJson(one)))
    .slice(TRIALS_KEPT - 1);
  for (const key of expired) removeSavedLab(key.slice(TRIAL_PREFIX.length));
}

/** Call when a lab is opened anywhere else. From then on, only the reader can remove it. */
export function endTrial(lab: string): void {
  writeText(TRIAL_PREFIX + lab, undefined);
}
