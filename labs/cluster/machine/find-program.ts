import type { Program } from '../kernel/index.ts';
import type { Files } from './mounted-files.ts';
import { DEFAULT_PATH, resolvePath } from './path.ts';

/** Programs by absolute path, such as `/usr/bin/etcdctl`. */
export type ProgramTable = ReadonlyMap<string, Program>;

export interface FoundProgram {
  readonly path: string;
  readonly program: Program;
}

/**
 * Resolves a command to a program, as a path if it contains a slash and otherwise through
 * `searchPath`. Returns undefined if the file is missing or isn't a program.
 */
export function findProgram(
  { files, programs }: { readonly files: Pick<Files, 'isFile'>; readonly programs: ProgramTable },
  name: string,
  cwd: string,
  searchPath = DEFAULT_PATH,
): FoundProgram | undefined {
  const candidates = name.includes('/')
    ? withMerged(resolvePath(cwd, name))
    : searchPath.split(':').map((folder) => `${folder}/${name}`);
  for (const path of candidates) {
    const program = programs.get(path);
    if (program && files.isFile(path)) return { path, program };
  }
  return undefined;
}

/** `/bin` and `/sbin` are links into `/usr` on Debian 12. */
function withMerged(path: string): string[] {
  return /^\/s?bin\//.test(path) ? [path, `/usr${path}`] : [path];
}
