import { charge, COST, isMetered, LimitError, MIB } from '../kernel/index.ts';

/*
 * Limits on file storage, since file contents live in the browser's memory. They apply only to
 * commands, not to cluster components, so etcd keeps working when a reader hits one.
 */

export const FILE_MAX = 64 * MIB;
/** The total size of all files, across all hosts. */
export const STORED_MAX = 256 * MIB;
/** The most files and directories on one host. */
export const FILES_MAX = 50_000;
/** Linux's limit on the length of a path, counted here in characters rather than bytes. */
export const PATH_MAX = 4_096;

const NO_SPACE = 'No space left on device';

/** Throws a LimitError if growing a file by `added` characters, to `size`, exceeds a limit. */
export function limitWrite(size: number, added: number, storedInLab: () => number): void {
  if (!isMetered() || added <= 0) return;
  if (size > FILE_MAX) throw new LimitError(NO_SPACE, FILE_MAX / MIB, 'MiB per file');
  if (storedInLab() + added > STORED_MAX) {
    throw new LimitError(NO_SPACE, STORED_MAX / MIB, 'MiB for all files');
  }
  charge(1);
}

/** Throws a LimitError if `path` is too long, or if the host's `count` of files is at the limit. */
export function limitNewFile(path: string, count: number): void {
  if (!isMetered()) return;
  if (path.length > PATH_MAX) throw new LimitError('File name too long', PATH_MAX, 'characters');
  if (count >= FILES_MAX) throw new LimitError(NO_SPACE, FILES_MAX, 'files per host');
  charge(5 + path.length * COST.scan);
}
