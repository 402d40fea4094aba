import type { Diagnostics } from './diagnostics.ts';

/**
 * Tokenizes a configuration. It strips comments and treats each brace as a line of its own.
 *
 * `include`, `$NAME=` definitions, `@id` conditionals and `\` continuations aren't supported.
 *
 * @see keepalived 2.2.7 lib/parser.c `read_line`, `decomment`, `alloc_strvec_r`
 */
export class LineReader {
  readonly #diagnostics: Diagnostics;
  readonly #lines: readonly string[];
  #at = 0;
  #rest = '';
  #depth = 0;

  constructor(text: string, diagnostics: Diagnostics) {
    this.#diagnostics = diagnostics;
    this.#lines = text.split('\n');
  }

  /** Returns the words of the next line or brace, or undefined at the end of the file. */
  next(): string[] | undefined {
    for (;;) {
      const piece = this.#piece();
      if (piece === undefined) return undefined;
      const words = this.#split(piece);
      if (words.length > 0) return words;
    }
  }

  /** The number of open blocks. */
  get depth(): number {
    return this.#depth;
  }

  #piece(): string | undefined {
    while (this.#rest === '') {
      const line = this.#lines[this.#at];
      if (line === undefined) {
        this.#diagnostics.line = 0;
        return undefined;
      }
      this.#at++;
      this.#diagnostics.line = this.#at;
      this.#rest = this.#decomment(line);
    }
    const text = this.#rest;
    const brace = findBrace(text);
    const end = brace === 0 ? 1 : brace;
    const piece = text.slice(0, end).trim();
    this.#rest = text.slice(end).trim();
    if (piece === '{') this.#depth++;
    else if (piece === '}' && this.#depth-- < 1) {
      this.#diagnostics.report("Extra '}' found");
      this.#depth = 0;
    }
    return piece;
  }

  #decomment(line: string): string {
    const text = line.trim();
    let isQuoted = false;
    let end = text.length;
    for (let at = 0; at < end; at++) {
      const char = text[at]!;
      if (char === '\\') at++;
      else if (char === '"') isQuoted = !isQuoted;
      else if (!isQuoted && (char === '!' || char === '#')) end = at;
    }
    if (isQuoted) this.#diagnostics.report(`Unterminated quote '${text}'`);
    return text.slice(0, end).trim();
  }

  #split(piece: string): string[] {
    const words: string[] = [];
    for (let rest = piece; rest !== '';) {
      const [whole, quoted, plain] = /^"([^"]*)"|^([^\s"]+)/.exec(rest) ?? [];
      if (whole === undefined) {
        this.#diagnostics.report(`Unmatched quote: '${piece}'`);
        break;
      }
      words.push(quoted ?? plain!);
      rest = rest.slice(whole.length).trimStart();
    }
    return words;
  }
}

/** Returns the index of the first unquoted brace, or the text's length if there is none. */
function findBrace(text: string): number {
  let isQuoted = false;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === '"') isQuoted = !isQuoted;
    else if (!isQuoted && (text[at] === '{' || text[at] === '}')) return at;
  }
  return text.length;
}
