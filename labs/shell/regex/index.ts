/**
 * Regular expressions for patterns that the learner supplies. These never run on JavaScript's own
 * engine, which can take exponential time and can't be interrupted.
 *
 * Patterns have JavaScript's syntax and semantics; posix.ts translates the POSIX dialects. Most run
 * on RE2 (re2.ts), which takes linear time. Patterns that RE2 doesn't support, such as
 * back-references and look-arounds, run on a backtracking engine that stops after a fixed number of
 * steps.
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
