import type { Process } from '../kernel/index.ts';
import { processEnvironmentOf } from './process-environment.ts';
import { isBelow, sourcePathOf, type Files } from './mounted-files.ts';

/**
 * Maps an absolute path in a process to its path on the host, following volume mounts. Unlike in a
 * real container, a path outside any mount maps to the same path on the host.
 */
export function hostPathOf(process: Process, path: string): string {
  const mounts = process.isolation?.mounts ?? [];
  const holding = mounts.filter(({ at }) => isBelow(path, at));
  const deepest = holding.sort((a, b) => b.at.length - a.at.length)[0];
  return deepest ? sourcePathOf(deepest, path) : path;
}

export interface FileReader {
  readonly files: Pick<Files, 'read'>;
}

/** Reads files as the process sees them, inside its container if it has one. */
export function fileReaderOf(process: Process): FileReader {
  return processEnvironmentOf(process);
}
