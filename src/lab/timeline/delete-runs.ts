import { LAST_SCREEN_PREFIX } from '../../storage/stored.ts';
import { writeCache } from '../../storage/write-cache.ts';
import { draftsOf, formatLocation } from '../files/drafts.ts';
import type { Run } from '../session/records/actions.ts';
import { branchesOf } from '../session/records/branches.ts';
import type { RecordStore } from '../session/records/record-store.ts';

/** Deletes previous runs for good, with whatever else in the browser may hold their text. */
export function deleteRuns(recordStore: RecordStore, runs: readonly Run[]): void {
  const branches = branchesOf(recordStore);
  branches.delete(runs);
  writeCache(LAST_SCREEN_PREFIX + recordStore.name, undefined);

  // An unsaved edit has a copy of its file, and outlives the run that saved that file.
  const orphans = listSavedFiles(runs);
  const remaining = [{ inputs: recordStore.inputs.value }, ...branches.all.value];
  for (const location of listSavedFiles(remaining)) orphans.delete(location);
  const drafts = draftsOf(recordStore.name);
  for (const draft of drafts.all.value) {
    if (orphans.has(formatLocation(draft))) drafts.delete(draft);
  }
}

/** Each as `HOST:PATH`. */
export function listSavedFiles(runs: readonly Run[]): Set<string> {
  const inputs = runs.flatMap((run) => run.inputs);
  return new Set(
    inputs.flatMap(({ input }) => (input.type === 'write-file' ? formatLocation(input) : [])),
  );
}
