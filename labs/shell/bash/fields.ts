import { charge, COST, limitCount, limitLength } from '../../cluster/kernel/index.ts';
import { escapePattern } from './pattern.ts';

/** An expanded word, both as plain text and as a glob pattern with quoted characters escaped. */
export interface Field {
  text: string;
  pattern: string;
}

/**
 * Collects the fields that a word expands to. Unquoted values are split on IFS; quoted text is
 * never split.
 */
export class Fields {
  readonly #ifs: string;
  readonly #isSplitting: boolean;
  readonly #done: Field[] = [];
  #open: Field | undefined;

  constructor(ifs: string, isSplitting: boolean) {
    this.#ifs = ifs;
    this.#isSplitting = isSplitting;
  }

  /** Adds literal text. Even an empty string creates a field, as `""` does. */
  addQuoted(text: string): void {
    this.#add(text, escapePattern(text));
  }

  /** Adds glob syntax, such as `*` or `[a-z]`. */
  addPattern(pattern: string): void {
    this.#add(pattern, pattern);
  }

  /** Adds the value of an unquoted expansion. */
  addValue(value: string): void {
    if (!this.#isSplitting) {
      if (value !== '') this.#addUnquoted(value);
      return;
    }
    charge((value.length * COST.scan) / 2);
    let start = 0;
    let at = 0;
    for (const char of value) {
      if (this.#ifs.includes(char)) {
        if (at > start || !/\s/.test(char)) this.#addUnquoted(value.slice(start, at));
        this.endField();
        start = at + char.length;
      }
      at += char.length;
    }
    if (at > start) this.#addUnquoted(value.slice(start));
  }

  #addUnquoted(text: string): void {
    this.#add(text, text.replaceAll('\\', '\\\\'));
  }

  endField(): void {
    if (this.#open !== undefined) limitCount(this.#done.push(this.#open), 'words');
    this.#open = undefined;
  }

  /** Returns the fields. Without word splitting, an empty expansion still yields one field. */
  finish(): Field[] {
    this.endField();
    if (this.#done.length === 0 && !this.#isSplitting) return [{ text: '', pattern: '' }];
    return this.#done;
  }

  #add(text: string, pattern: string): void {
    this.#open ??= { text: '', pattern: '' };
    limitLength(this.#open.text.length + text.length);
    charge(0.5 + pattern.length * COST.copy);
    this.#open.text += text;
    this.#open.pattern += pattern;
  }
}
