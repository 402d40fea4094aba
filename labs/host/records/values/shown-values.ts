// Describes where a value appeared in some text, and finds the value in that place in another run.
import type { ValueReference } from '../../protocol/protocol.ts';
import type { TypedValue } from './value-kinds.ts';

export type ValueLocation = Pick<ValueReference, 'context' | 'nth'>;

/** How many of a line's words identify it. */
const CONTEXT_WORDS_MAX = 6;
const CONTEXT_WORD_LENGTH_MAX = 80;
/** How much of the context another line must have, by length. Statuses and ages may differ. */
const MATCH_SHARE_MIN = 0.6;

interface Shown {
  readonly value: string;
  readonly line: string;
}

/** Returns undefined if the text doesn't show the value. */
export function describeLocation(text: string, typed: TypedValue): ValueLocation | undefined {
  if (!text.includes(typed.text)) return undefined;
  const all = listShown(text, typed);
  const shown = all.find(({ value }) => isSame(value, typed));
  if (shown === undefined) return undefined;
  const words = [...new Set(wordsOf(shown.line))].filter(
    (word) => isStable(word) && !word.includes(shown.value),
  );
  const longest = words.sort((a, b) => b.length - a.length).slice(0, CONTEXT_WORDS_MAX);
  const context = longest.join(' ');
  return { context, nth: bestMatches(all, context).indexOf(shown) };
}

/** Returns what to type instead, which may be the same, or undefined if the place is gone. */
export function valueAt(
  text: string,
  typed: TypedValue,
  { context, nth }: ValueLocation,
): string | undefined {
  const all = listShown(text, typed);
  const matches = bestMatches(all, context);
  const isUnchanged = (typed.kind.isReused ? matches : all).some(({ value }) =>
    isSame(value, typed),
  );
  if (isUnchanged) return typed.text;
  const value = matches[nth]?.value;
  // A member ID loses its leading zeros, so a value that is about as long is the whole value.
  const isShortened =
    typed.kind.isPrefix && value !== undefined && value.length > typed.text.length + 2;
  return isShortened ? value.slice(0, typed.text.length) : value;
}

function listShown(text: string, { kind, text: typed }: TypedValue): Shown[] {
  const { groupOf, pattern, shown = pattern } = kind;
  const lines = text.replace(/\x1b\[[\d;?]*[A-Za-z]/g, '').split(/[\r\n]+/);
  return lines
    .flatMap((line) => (line.match(shown) ?? []).map((value) => ({ value, line })))
    .filter(({ value }) => groupOf?.(value) === groupOf?.(typed));
}

function isSame(value: string, { kind, text }: TypedValue): boolean {
  return kind.isPrefix ? value.startsWith(text) : value === text;
}

/** The values on the lines that best match the context, in order. */
function bestMatches(all: readonly Shown[], context: string): Shown[] {
  const wanted = wordsOf(context);
  const scores = new Map<string, number>();
  let best = lengthOf(wanted) * MATCH_SHARE_MIN;
  for (const { line } of all) {
    if (scores.has(line)) continue;
    const words = new Set(wordsOf(line));
    const score = lengthOf(wanted.filter((word) => words.has(word)));
    scores.set(line, score);
    best = Math.max(best, score);
  }
  return all.filter(({ line }) => scores.get(line) === best);
}

function wordsOf(line: string): string[] {
  return line.match(/[\w./-]+/g) ?? [];
}

/** Leaves out ages, counters and IDs, which differ between runs. */
function isStable(word: string): boolean {
  return word.length <= CONTEXT_WORD_LENGTH_MAX && !/^\d|[0-9a-f]{12}/.test(word);
}

function lengthOf(words: readonly string[]): number {
  return words.join('').length;
}
