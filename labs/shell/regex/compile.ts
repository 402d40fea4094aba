import { charge, currentAccount } from '../../cluster/kernel/index.ts';
import { limitPatternSize } from './limits.ts';
import { describeRegexError, escapeRegex, translatePosix } from './posix.ts';
import { Regex } from './regex.ts';

/** `lenient` is `perl` without Unicode mode: it accepts stray braces and escapes such as `\-`. */
export type Dialect = 'basic' | 'extended' | 'fixed' | 'perl' | 'lenient';

export type Compiled = Regex | { readonly error: string };

/** Maximum number of patterns per cache. */
const CACHED_MAX = 64;
/** Patterns with more syntax nodes than this aren't cached. */
const CACHED_SIZE_MAX = 2_000;

/**
 * Caches compiled patterns, because awk, jq and shell loops compile the same one for every input.
 *
 * Each command line gets its own cache. A cache miss costs simulated CPU time, so with a shared
 * cache one lab's timing would depend on what another lab had run.
 */
const caches = new WeakMap<object, Map<string, Regex>>();

export function compile(pattern: string, dialect: Dialect, flags: string): Compiled {
  limitPatternSize(pattern.length);
  const owner = currentAccount() ?? {};
  const cache = caches.get(owner) ?? new Map<string, Regex>();
  const key = `${dialect}/${flags}/${pattern}`;
  const known = cache.get(key);
  if (known !== undefined) return known;
  charge(pattern.length);
  try {
    const regex = new Regex(
      sourceOf(pattern, dialect),
      dialect === 'lenient' ? flags : `u${flags}`,
    );
    if (cache.size >= CACHED_MAX) cache.clear();
    if (regex.size <= CACHED_SIZE_MAX) caches.set(owner, cache.set(key, regex));
    return regex;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return { error: describeRegexError(pattern, dialect === 'basic') };
  }
}

function sourceOf(pattern: string, dialect: Dialect): string {
  if (dialect === 'perl' || dialect === 'lenient') return pattern;
  return dialect === 'fixed'
    ? escapeRegex(pattern)
    : translatePosix(pattern, dialect === 'extended');
}
