import { RE2JS, RE2JSSyntaxException } from 're2js';
import { charge, LimitError } from '../../kernel/index.ts';

/** The maximum pattern length, in characters. */
const PATTERN_MAX = 4_096;
/** Limits RE2's worst-case cost, which is the program size times the text length. */
const STEPS_MAX = 10_000_000;
/** The units of work charged for each matching step. */
const STEP_WORK = 1 / 32;
/** The maximum number of compiled patterns to cache. */
const CACHED_MAX = 256;

const compiled = new Map<string, RE2JS>();

/** Why a schema's `pattern` isn't valid in RE2, the syntax that Go uses. */
export function checkPattern(pattern: string): string | undefined {
  try {
    compile(pattern);
    return undefined;
  } catch (error) {
    if (error instanceof RE2JSSyntaxException) return error.message;
    throw error;
  }
}

/** @throws LimitError if the match could take too long. */
export function matchesPattern(pattern: string, text: string): boolean {
  const regex = compile(pattern);
  const steps = regex.programSize() * text.length;
  if (steps > STEPS_MAX) throw new LimitError('value too long for its pattern', STEPS_MAX, 'steps');
  charge(steps * STEP_WORK);
  return regex.matcher(text).find();
}

function compile(pattern: string): RE2JS {
  if (pattern.length > PATTERN_MAX) {
    throw new LimitError('pattern too long', PATTERN_MAX, 'characters');
  }
  const regex = compiled.get(pattern) ?? RE2JS.compile(pattern);
  // Charge for cache hits too, so that a lab's timing doesn't depend on what earlier labs cached.
  charge(regex.programSize());
  if (compiled.size >= CACHED_MAX) compiled.clear();
  compiled.set(pattern, regex);
  return regex;
}
