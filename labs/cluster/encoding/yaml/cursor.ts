/** A go-yaml error. As in go-yaml, the message omits the line number if `line` is 0. */
export class YamlError extends Error {
  constructor(problem: string, line = 0) {
    super(`yaml: ${line > 0 ? `line ${line}: ` : ''}${problem}`);
  }
}

/** A position in the input. Lines and columns are zero-based. */
export class Cursor {
  line = 0;
  column = 0;
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  get at(): number {
    return this.#at;
  }

  /** Returns '' past the end of the input. */
  peek(ahead = 0): string {
    return this.#text[this.#at + ahead] ?? '';
  }

  isBlank(ahead = 0): boolean {
    const char = this.peek(ahead);
    return char === ' ' || char === '\t';
  }

  isBreak(ahead = 0): boolean {
    const char = this.peek(ahead);
    return char !== '' && '\n\r\u0085\u2028\u2029'.includes(char);
  }

  /** True at a space, at the end of a line and at the end of the text. */
  isGap(ahead = 0): boolean {
    return this.peek(ahead) === '' || this.isBlank(ahead) || this.isBreak(ahead);
  }

  /** True at a document marker, `---` or `...`, which closes all open blocks. */
  isAtMark(): boolean {
    if (this.column > 0 || !this.isGap(3)) return false;
    const word = this.#text.slice(this.#at, this.#at + 3);
    return word === '---' || word === '...';
  }

  take(): string {
    const char = this.peek();
    this.#at++;
    this.column++;
    return char;
  }

  skip(count: number): void {
    for (let left = count; left > 0; left--) this.take();
  }

  /** Consumes a line break and returns it normalized to `\n`, except for U+2028 and U+2029. */
  takeBreak(): string {
    const char = this.peek();
    this.#at += char === '\r' && this.peek(1) === '\n' ? 2 : 1;
    this.line++;
    this.column = 0;
    return char === '\u2028' || char === '\u2029' ? char : '\n';
  }

  skipBlanks(): void {
    while (this.isBlank()) this.take();
  }

  skipComment(): void {
    if (this.peek() !== '#') return;
    while (this.peek() !== '' && !this.isBreak()) this.take();
  }

  fault(problem: string): YamlError {
    return new YamlError(problem, this.line > 0 ? this.line + 1 : 0);
  }
}
