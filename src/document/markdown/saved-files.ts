/*
 * The copies of the files that a reader's saved Markdown labs were made with. A lab's id includes a
 * hash of its file, so a record always replays on the same text, however the original changes.
 */
import { isLabSource } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabSource } from '../../../labs/host/protocol/lab-file.ts';
import { draftsOf } from '../../lab/files/drafts.ts';
import { findUsedKeys, withDatabase } from '../../lab/session/records/file-texts.ts';
import { LAB_FILE_PREFIX } from '../../progress/passed-steps.ts';
import { listSavedKeys, readStoredJson, writeStoredJson } from '../../storage/stored.ts';

export interface SavedFile extends LabSource {
  readonly title: string;
  /** When the reader last used the lab, in milliseconds since 1970. */
  readonly usedAt: number;
  /** The id of the published lab that this is a version of. */
  readonly published?: string;
}

export function saveFile(lab: string, file: SavedFile): void {
  // Opening a published lab from a link doesn't change where it came from.
  const earlier = readStoredJson(LAB_FILE_PREFIX + lab);
  writeStoredJson(LAB_FILE_PREFIX + lab, { ...(isSavedFile(earlier) && earlier), ...file });
}

/** By lab id, most recently used first. Damaged entries are left out. */
export function listSavedFiles(): [lab: string, file: SavedFile][] {
  return listSavedKeys()
    .filter((key) => key.startsWith(LAB_FILE_PREFIX))
    .flatMap((key): [string, SavedFile][] => {
      const file = readStoredJson(key);
      return isSavedFile(file) ? [[key.slice(LAB_FILE_PREFIX.length), file]] : [];
    })
    .toSorted(([, one], [, other]) => other.usedAt - one.usedAt);
}

/** The versions of a published lab that this reader has used. */
export function listVersions(published: string | undefined): [lab: string, file: SavedFile][] {
  return listSavedFiles().filter(([, file]) => file.published && file.published === published);
}

/** Removes the file with everything stored under its lab's id: runs, files and progress. */
export function removeSavedLab(lab: string): void {
  // `findUsedKeys` throws if the storage is blocked, and then there are no keys.
  const hasLargeFiles = listSavedKeys().length > 0 && findUsedKeys(lab).length > 0;
  for (const key of listSavedKeys()) {
    if (key.startsWith('quorate:') && key.includes(`:${lab}`)) writeStoredJson(key, undefined);
  }
  if (hasLargeFiles) void withDatabase(({ syncTexts }) => syncTexts());
  const drafts = draftsOf(lab);
  for (const draft of drafts.all.value) drafts.delete(draft);
}

function isSavedFile(value: unknown): value is SavedFile {
  const { title, usedAt } = Object(value) as Record<string, unknown>;
  return isLabSource(value) && typeof title === 'string' && typeof usedAt === 'number';
}
