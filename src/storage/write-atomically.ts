import { readStoredText, writeText } from './stored.ts';

/** Stores every change or none, so a full storage can't leave parts of two different values. */
export function writeAtomically(changes: ReadonlyMap<string, string | undefined>): boolean {
  const written: [key: string, before: string | undefined][] = [];
  for (const [key, text] of changes) {
    const before = readStoredText(key);
    if (!writeText(key, text)) {
      // Roll back in reverse order, so that every intermediate state is known to fit in the
      // storage.
      for (const change of written.toReversed()) writeText(...change);
      return false;
    }
    written.push([key, before]);
  }
  return true;
}
