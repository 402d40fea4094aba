import type { Program } from '../kernel/index.ts';
import type { Machine } from './machine.ts';

/** Parses a shebang line, if there is one: `#!/bin/sh -e` gives `['/bin/sh', '-e']`. */
export function interpreterWords(text: string): string[] | undefined {
  const words = /^#!\s*(\S+)[^\S\n]*(\S*)/.exec(text)?.slice(1);
  return words?.filter((word) => word !== '');
}

/**
 * Finds the program that runs when a file is executed: the file itself, or a script's interpreter.
 * `words` replaces `argv[0]`. Returns undefined if the file is missing or not executable, or if its
 * interpreter is missing.
 */
export function findInterpreter(
  machine: Machine,
  path: string,
): { readonly program: Program; readonly words: readonly string[] } | undefined {
  const program = machine.findProgram(path, '/')?.program;
  if (program !== undefined) return { program, words: [path] };
  const status = machine.files.stat(path);
  if (status?.kind !== 'file' || (status.mode & 0o111) === 0) return undefined;
  const words = interpreterWords(machine.files.read(path) ?? '') ?? ['/bin/sh'];
  const interpreter = machine.findProgram(words[0]!, '/')?.program;
  return interpreter && { program: interpreter, words: [...words, path] };
}
