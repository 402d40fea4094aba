// Finds ShellCheck, which CI installs in the same way as the browsers.
import { findProgram } from './find-program.mjs';

export const howToInstall =
  'No ShellCheck found. On Debian, run `sudo apt-get install shellcheck`.';

/** @returns {string | undefined} */
export function findShellcheck() {
  return findProgram(['shellcheck']);
}
