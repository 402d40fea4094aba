/** Size limits for programs that run a reader's input. /limits/ documents them. */

export const MIB = 1_048_576;

/** The longest string a program may build, in characters. */
export const STRING_MAX = 16 * MIB;

/** The most words, lines, fields or elements in one list. */
export const ITEMS_MAX = 1_048_576;

/** The most processes on one host. A full node's 110 pods need three processes each. */
export const PROCESSES_MAX = 1_000;

/** The nesting limit, low enough that no browser's call stack overflows first. */
export const DEPTH_MAX = 200;

/** Ends a command with a message for the reader. Unlike other exceptions, it is not a bug. */
export class LimitError extends Error {
  constructor(problem: string, limit: number, unit: string) {
    const grouped = String(limit).replace(/\B(?=(\d{3})+$)/g, ',');
    super(`${problem} (lab limit: ${grouped} ${unit})`);
  }
}

export function limitLength(length: number): void {
  if (length > STRING_MAX) throw new LimitError('string too long', STRING_MAX / MIB, 'MiB');
}

export function limitCount(count: number, items: string): void {
  if (count > ITEMS_MAX) throw new LimitError(`too many ${items}`, ITEMS_MAX, items);
}

export function limitDepth(depth: number): void {
  if (depth > DEPTH_MAX) throw new LimitError('nested too deeply', DEPTH_MAX, 'levels');
}

/** Joins strings. Throws a LimitError if the result would be longer than `STRING_MAX`. */
export function joinLimited(parts: readonly string[], separator: string): string {
  limitLength(parts.reduce((sum, part) => sum + part.length + separator.length, -separator.length));
  return parts.join(separator);
}

/**
 * The message for an exception that means a limit was reached; undefined for any other.
 *
 * The JavaScript engine's own limits count too, as a backstop for recursive parsers. V8,
 * SpiderMonkey and JavaScriptCore each word them differently.
 */
export function limitMessage(error: unknown): string | undefined {
  if (error instanceof LimitError) return error.message;
  if (!(error instanceof Error)) return undefined;
  if (/Maximum call stack|too much recursion|too many function arguments/.test(error.message)) {
    return "input too large or nested too deeply (lab limit: the browser's call stack)";
  }
  if (/Invalid string length|allocation size overflow|^Out of memory/.test(error.message)) {
    return "string too long (lab limit: the browser's maximum string length)";
  }
  return undefined;
}
