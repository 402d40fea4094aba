import type { Process } from '../kernel/index.ts';
import { containerOf, processEnvironmentOf } from '../machine/index.ts';

/**
 * The lab's web servers ignore configuration files, so they warn about any that the user supplies.
 *
 * @returns one line for each custom file in `folders` and each of `others`, or '' if there are none
 */
export function formatIgnoredConfigWarning(
  process: Process,
  folders: readonly string[],
  others: readonly string[] = [],
): string {
  const { files } = processEnvironmentOf(process);
  const found = folders
    .filter((folder) => !containerOf(process)?.isUntouched(folder))
    .flatMap((folder) => (files.list(folder) ?? []).map((name) => `${folder}/${name}`))
    .filter((path) => files.isFile(path) && files.read(path) !== PLACEHOLDER_CONFIG);
  return [...new Set([...found, ...others])]
    .map((path) => `Configuring this server is not part of this lab: ${path} has no effect\n`)
    .join('');
}

/** The placeholder content of an image's default configuration files. */
export const PLACEHOLDER_CONFIG =
  '# In this lab the server ignores its configuration and serves files on port 80.\n';
