// A generated value, such as a pod name, can differ when a lab is replayed. `describeLocation`
// records where the value appeared in a command's output or in a file. `valueAt` then reads the new
// value from the same place in the replay's text.
import type { ValueReference } from '../../protocol/protocol.ts';
import type { TypedValue } from './value-kinds.ts';

export type ValueLocation = Pick<ValueReference, 'context' | 'nth'>;

/** How many of a line's words identify it. */
const CONTEXT_WORDS_MAX = 6;
const CONTEXT_WORD_LENGTH_MAX = 80;
/**
 * A line matches if it contains at least this share of the context's words, weighted by length. An
 * exact match isn't required, because statuses and ages can differ between runs.
 */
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

/** Returns the value at a recorded location in `text`, or undefined if no such location exists. */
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
  // If the reader typed only a prefix of an ID, cut the new ID to the same length. A difference of
  // up to two characters doesn't count, because member IDs are printed without leading zeros.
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

/** False for ages, counters and IDs, which differ between runs. */
function isStable(word: string): boolean {
  return word.length <= CONTEXT_WORD_LENGTH_MAX && !/^\d|[0-9a-f]{12}/.test(word);
}

function lengthOf(words: readonly string[]): number {
  return words.join('').length;
}
