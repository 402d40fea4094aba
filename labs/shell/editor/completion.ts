import type { Task } from '../../cluster/kernel/index.ts';
import { textWidth } from './width.ts';

export interface Candidate {
  /** The text that replaces the unfinished word. */
  readonly text: string;
  /** Shown in the list of completions. */
  readonly label: string;
  /** Appended if this is the only match: usually a space, but nothing after a directory. */
  readonly end: string;
}

/** All completions for the word before the cursor. */
export interface CompletionResult {
  /** The length of the unfinished word that a candidate replaces, in UTF-16 code units. */
  readonly length: number;
  readonly candidates: readonly Candidate[];
}

/** Completes the last word of `before`, the text before the cursor. */
export type Completer = (before: string) => Task<CompletionResult>;

export function commonPrefix(texts: readonly string[]): string {
  let [prefix = ''] = texts;
  for (const text of texts) {
    let at = 0;
    while (at < prefix.length && prefix[at] === text[at]) at++;
    prefix = prefix.slice(0, at);
  }
  return prefix;
}

/** Lists words in columns as readline does: down the first column, then the next. */
export function formatColumns(words: readonly string[], columns: number): string {
  const width = Math.max(...words.map(textWidth)) + 2;
  const perRow = Math.max(1, Math.floor(columns / width));
  const rows = Math.ceil(words.length / perRow);
  let text = '';
  for (let row = 0; row < rows; row++) {
    let line = '';
    for (let at = row; at < words.length; at += rows) {
      const word = words[at]!;
      const isLast = at + rows >= words.length;
      line += isLast ? word : word + ' '.repeat(width - textWidth(word));
    }
    text += `${line}\r\n`;
  }
  return text;
}
