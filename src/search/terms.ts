/* Turns text into terms: stemmed words without stop words, with one term for all synonyms. */
import { stemmer } from 'stemmer';
import { stopWords, synonyms } from './synonym-table.ts';

/** A lowercase word or a term, and its place in the text. */
export interface Token {
  readonly value: string;
  readonly start: number;
  readonly end: number;
}

export interface Analysis {
  /** In the text's order. `CrashLoopBackOff` and `port-forward` have one for each part. */
  readonly terms: Token[];
  /** One more for each such name, with its parts joined. */
  readonly compounds: Token[];
}

/** A negative contraction, an acronym before another word, or a word. */
const WORD = /[A-Za-z]+n['’]t\b|\p{Lu}+(?=\p{Lu}\p{Ll}{2})|[\p{Lu}\d]*[\p{Ll}\p{Lo}\d]+|\p{Lu}+/gu;
/** Without the lookbehind, it would be tried again at each letter of an ordinary word. */
const COMPOUND =
  /(?<!\p{L})(?:\p{L}+(?:[-_]\p{L}+)+|\p{L}*(?:\p{Ll}\p{Lu}|\p{Lu}{2}\p{Ll}{2})\p{L}*)/gu;
/** Their stems would be those of unrelated words, such as "terminating" and "operation". */
const UNSTEMMED = /^(certification|terminal|operator|designer|experiment)s?$/;
const SYNONYM_WORDS_MAX = 4;

const stops = new Set(stopWords);
const stems = new Map<string, string>();

/** From a name's stems, with spaces or joined, to its term. */
const canonical = new Map(
  synonyms.flatMap((names) => {
    const term = stem(names[0]!.replaceAll(' ', ''));
    const spellings = names.flatMap((name) => [name, name.replaceAll(' ', '')]);
    return spellings.map((name) => [name.split(' ').map(stem).join(' '), term] as const);
  }),
);
const synonymStarts = new Set([...canonical.keys()].map((name) => name.split(' ')[0]));

function stem(word: string): string {
  let found = stems.get(word);
  if (found === undefined) stems.set(word, (found = UNSTEMMED.exec(word)?.[1] ?? stemmer(word)));
  return found;
}

export function isStopWord(word: string): boolean {
  return stops.has(word);
}

/** @param name a lowercase word, or a name in the synonym table */
export function termOf(name: string): string {
  const key = stem(name.replaceAll(' ', ''));
  return canonical.get(key) ?? key;
}

export function splitWords(text: string): Token[] {
  const words: Token[] = [];
  for (const match of text.matchAll(WORD)) {
    const word = match[0];
    const value = word.endsWith('’t') || word.endsWith("'t") ? 'not' : word.toLowerCase();
    words.push({ value, start: match.index, end: match.index + word.length });
  }
  return words;
}

/** @param words the text's words, if they've been split or corrected already */
export function analyze(text: string, words = splitWords(text)): Analysis {
  const terms: Token[] = [];
  for (let at = 0; at < words.length; at++) {
    const { value, start, end } = words[at]!;
    const synonym = findSynonym(words, at);
    if (synonym) {
      at += synonym.length - 1;
      terms.push({ value: synonym.term, start, end: words[at]!.end });
    } else if (!stops.has(value)) {
      terms.push({ value: stem(value), start, end });
    }
  }
  return { terms, compounds: findCompounds(text, terms) };
}

/** Leaves out a name that's already one term, as a synonym. */
function findCompounds(text: string, terms: readonly Token[]): Token[] {
  const compounds: Token[] = [];
  let at = 0;
  for (const { 0: name, index: start } of text.matchAll(COMPOUND)) {
    const end = start + name.length;
    // A corrected word can become two terms that start at the same place.
    while (at < terms.length && terms[at]!.start <= start) at++;
    const term = terms[at - 1];
    if (term?.start === start && term.end >= end) continue;
    compounds.push({ value: termOf(name.toLowerCase().replace(/[-_]/g, '')), start, end });
  }
  return compounds;
}

/** The longest name in the synonym table that starts at this word. */
function findSynonym(words: readonly Token[], at: number) {
  if (!synonymStarts.has(stem(words[at]!.value))) return undefined;
  const next = words.slice(at, at + SYNONYM_WORDS_MAX).map(({ value }) => stem(value));
  for (let length = next.length; length > 0; length--) {
    const term = canonical.get(next.slice(0, length).join(' '));
    // "Has" has the same stem as "HA".
    if (term !== undefined && (length > 1 || !stops.has(words[at]!.value))) return { term, length };
  }
  return undefined;
}
