/**
 * Regular expressions for patterns that a reader supplies. JavaScript's own engine can take
 * exponential time and can't be interrupted, so no program runs a reader's pattern on it.
 *
 * Patterns have JavaScript's syntax and semantics; posix.ts translates the POSIX dialects. They
 * run on RE2 (re2.ts), which takes linear time. What RE2 can't express, such as back-references
 * and look-arounds, runs on a backtracker that counts its steps and stops at a fixed limit.
 *
 * Everything but this file is loaded on demand: a program calls `loadRegexEngine` before it
 * compiles its first pattern.
 */
import { findLoadedModule, loadModule, type Task } from '../../cluster/kernel/index.ts';
import type * as Engine from './compile.ts';

export type { Match, Regex } from './regex.ts';

export function* loadRegexEngine(): Task<void> {
  yield* loadModule('regex');
}

/**
 * @param flags Any of `ims`.
 * @throws LimitError if the pattern is too large. Matching can throw it too.
 */
export function compileRegex(
  pattern: string,
  dialect: Engine.Dialect,
  flags = '',
): Engine.Compiled {
  const engine = findLoadedModule('regex');
  if (engine === undefined) throw new Error('Call loadRegexEngine before compileRegex.');
  return engine.compile(pattern, dialect, flags);
}
