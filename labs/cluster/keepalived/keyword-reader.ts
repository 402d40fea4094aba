import type { Diagnostics } from './diagnostics.ts';
import type { LineReader } from './line-reader.ts';

/** The handlers for one keyword. With neither `take` nor `block`, it's reported as ignored. */
export interface Keyword {
  readonly take?: (words: readonly string[], reader: KeywordReader) => void;
  /** Called for every occurrence of the keyword, even if its block is skipped. */
  readonly meet?: () => void;
  /** The keywords allowed inside this keyword's `{ … }` block. */
  readonly block?: Keywords;
  /** Called at the end of this keyword's block. */
  readonly end?: () => void;
  /** The keyword belongs to another keepalived process, so it's skipped along with its block. */
  readonly isForeign?: boolean;
  /** The keyword has no effect, although its block is read or skipped. */
  readonly isIgnored?: boolean;
}

/** A block of values that has no effect. */
export const ignoredBlock: Keyword = {
  isIgnored: true,
  take: (words, reader) => reader.values(words, () => undefined),
};

/** Includes, parameters and conditionals, which the real parser expands first. */
const PREPROCESSED = /^(include[rmwba]?$|[$@~])/;

export type Keywords = ReadonlyMap<string, Keyword>;

/**
 * Walks a configuration and calls each keyword's handlers. It copies keepalived's quirky brace
 * counting, so a missing or misspelled keyword causes the same follow-on errors.
 *
 * @see keepalived 2.2.7 lib/parser.c `process_stream`, `alloc_value_block`, `skip_block`
 */
export class KeywordReader {
  readonly #lines: LineReader;
  readonly #diagnostics: Diagnostics;
  #level = 0;
  /** The brace depth inside a skipped block, or -1 while waiting for its opening brace. */
  #skipped = 0;

  constructor(lines: LineReader, diagnostics: Diagnostics) {
    this.#lines = lines;
    this.#diagnostics = diagnostics;
  }

  read(keywords: Keywords): void {
    this.#stream(keywords, false);
    const missing = this.#lines.depth;
    if (missing > 0) this.#diagnostics.report(`There are ${missing} missing '}'s or extra '{'s`);
  }

  /** Skips the block that follows the current keyword. */
  skipBlock(): void {
    this.#skipped = -1;
  }

  /** Reads a block whose lines are values rather than keywords, such as `virtual_ipaddress`. */
  values(words: readonly string[], take: (words: readonly string[]) => void): void {
    if (words.length > 1) {
      this.#diagnostics.report(`Block ${words[0]} has extra parameters ${words[1]} ...`);
    }
    let isFirst = true;
    for (let line = this.#lines.next(); line !== undefined; line = this.#lines.next()) {
      const isOpening = isFirst && line[0] === '{';
      isFirst = false;
      if (isOpening) continue;
      if (line[0] === '}') return;
      take(line);
    }
  }

  /**
   * Reads one block. Returns true if the closing brace was consumed while skipping a nested block,
   * in which case the keyword's `end` handler isn't called.
   */
  #stream(keywords: Keywords, needsBrace: boolean): boolean {
    let isBraceDue = needsBrace;
    for (let words = this.#lines.next(); words !== undefined; words = this.#lines.next()) {
      const first = words[0]!;
      if (this.#skipped === -1) {
        this.#skipped = first === '{' ? 1 : 0;
        if (first === '{') {
          isBraceDue = false;
          continue;
        }
      }
      if (this.#skipped > 0) {
        if (this.#pass(first)) return true;
        continue;
      }
      if (first === '{') {
        const isExpected = isBraceDue && this.#level > 0;
        isBraceDue = false;
        if (!isExpected) this.#diagnostics.report("Unexpected '{' - ignoring");
        continue;
      }
      if (isBraceDue) this.#diagnostics.report("Missing '{' at beginning of configuration block");
      isBraceDue = false;
      if (first === '}' && this.#level > 0) return false;
      this.#take(keywords.get(first), words);
    }
    return false;
  }

  /**
   * Skips one word of an ignored block, counting braces. Returns true if the word closes that
   * block. As in keepalived, this also ends the enclosing block, if there is one.
   */
  #pass(word: string): boolean {
    if (word === '{') this.#skipped++;
    return word === '}' && --this.#skipped === 0 && this.#level > 0;
  }

  #take(keyword: Keyword | undefined, words: readonly string[]): void {
    if (keyword === undefined) {
      const what = PREPROCESSED.test(words[0]!) ? 'This lab does not model' : 'Unknown keyword';
      this.#diagnostics.report(`${what} '${words[0]}'`);
      return;
    }
    keyword.meet?.();
    const isHandled = keyword.take ?? keyword.block ?? keyword.isForeign;
    if (keyword.isIgnored || !isHandled) this.#diagnostics.reportIgnored(words[0]!);
    if (keyword.isForeign) {
      this.#skipped = -1;
      return;
    }
    keyword.take?.(words, this);
    if (keyword.block === undefined) return;
    this.#level++;
    const isPassed = this.#stream(keyword.block, true);
    this.#level--;
    if (!isPassed) keyword.end?.();
  }
}
