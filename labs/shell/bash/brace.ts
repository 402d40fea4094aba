import { charge, COST, limitCount, limitDepth } from '../../cluster/kernel/index.ts';
import { parseWord } from './syntax.ts';
import type { Word } from 'unbash';

/**
 * Expands `{a,b}` and `{1..3}`, the first step of word expansion. Yields a plain string for a
 * result that needs no further expansion, and a `Word` otherwise.
 */
export function* expandBraces(word: Word, depth = 0): Generator<Word | string> {
  const braces = (word.parts ?? [])
    .filter((part) => part.type === 'BraceExpansion')
    .map(({ end, pos, text }) => ({ end, pos, choices: braceChoices(text) }))
    .filter(({ choices }) => choices.length > 0);
  if (braces.length === 0) {
    yield word;
    return;
  }
  limitDepth(depth);
  let texts = [''];
  let at = word.pos;
  for (const brace of braces) {
    const before = word.text.slice(at - word.pos, brace.pos - word.pos);
    const { choices } = brace;
    limitCount(texts.length * choices.length, 'words');
    charge((texts.length * choices.length) / 3);
    texts = texts.flatMap((text) => choices.map((choice) => text + before + choice));
    at = brace.end;
  }
  const rest = word.text.slice(at - word.pos);
  for (const start of texts) {
    const text = start + rest;
    if (/^[\w./-]+$/.test(text)) yield text;
    else {
      const made = parseWord(text);
      if (made) yield* expandBraces(made, depth + 1);
    }
  }
}

/**
 * Lists what a pair of braces expands to. Returns an empty array if the braces contain neither a
 * sequence nor a comma-separated list, as in `{.items..name}`.
 */
function braceChoices(text: string): string[] {
  const body = text.slice(1, -1);
  const range = rangeChoices(body);
  if (range) return range;
  const list = splitBody(body);
  return list.length > 1 ? list : [];
}

/** Expands a sequence such as `1..3`, `01..10`, `a..e` or `1..9..2`. */
function rangeChoices(body: string): string[] | undefined {
  const match = /^(-?\d+|[A-Za-z])\.\.(-?\d+|[A-Za-z])(?:\.\.(-?\d+))?$/.exec(body);
  if (match === null) return undefined;
  const [, from = '', to = '', by = '1'] = match;
  const isNumber = /\d/.test(from);
  if (isNumber !== /\d/.test(to)) return undefined;
  const first = isNumber ? Number(from) : from.charCodeAt(0);
  const last = isNumber ? Number(to) : to.charCodeAt(0);
  const isPadded = isNumber && (/^-?0\d/.test(from) || /^-?0\d/.test(to));
  const width = isPadded ? Math.max(from.length, to.length) : 0;
  const step = (Math.abs(Number(by)) || 1) * (first <= last ? 1 : -1);
  const choices: string[] = [];
  const count = Math.floor((last - first) / step) + 1;
  limitCount(count, 'words');
  charge(count * width * COST.copy);
  for (let index = 0; index < count; index++) {
    const at = first + index * step;
    choices.push(isNumber ? padNumber(at, width) : String.fromCharCode(at));
  }
  return choices;
}

function padNumber(value: number, width: number): string {
  const digits = String(Math.abs(value));
  return value < 0 ? `-${digits.padStart(width - 1, '0')}` : digits.padStart(width, '0');
}

function splitBody(body: string): string[] {
  const choices = [''];
  let depth = 0;
  let quote = '';
  for (let at = 0; at < body.length; at++) {
    const char = body[at]!;
    let piece = char;
    if (quote !== '') {
      if (char === quote) quote = '';
    } else if (char === '"' || char === "'") quote = char;
    else if (char === '\\') piece += body[++at] ?? '';
    else if (char === '{' || char === '(') depth++;
    else if (char === '}' || char === ')') depth--;
    else if (char === ',' && depth === 0) {
      choices.push('');
      continue;
    }
    choices[choices.length - 1] += piece;
  }
  return choices;
}
