import { charge, COST, isMetered, LimitError, MIB } from '../kernel/index.ts';

/*
 * File contents live in the browser's memory. These limits apply to commands only, so a reader who
 * reaches one doesn't take etcd down as well.
 */

export const FILE_MAX = 64 * MIB;
/** Across all hosts. */
export const STORED_MAX = 256 * MIB;
/** Files and directories on one host. */
export const FILES_MAX = 50_000;
/** Linux's limit, counted here in characters. */
export const PATH_MAX = 4_096;

const NO_SPACE = 'No space left on device';

/** Checks a write that grows a file by `added` characters, to `size`. */
export function limitWrite(size: number, added: number, storedInLab: () => number): void {
  if (!isMetered() || added <= 0) return;
  if (size > FILE_MAX) throw new LimitError(NO_SPACE, FILE_MAX / MIB, 'MiB per file');
  if (storedInLab() + added > STORED_MAX) {
    throw new LimitError(NO_SPACE, STORED_MAX / MIB, 'MiB for all files');
  }
  charge(1);
}

/** Checks a new file or directory on a host that already has `count`. */
export function limitNewFile(path: string, count: number): void {
  if (!isMetered()) return;
  if (path.length > PATH_MAX) throw new LimitError('File name too long', PATH_MAX, 'characters');
  if (count >= FILES_MAX) throw new LimitError(NO_SPACE, FILES_MAX, 'files per host');
  charge(5 + path.length * COST.scan);
}
