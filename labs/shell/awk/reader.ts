import { AwkError, type Token } from './token.ts';

export class TokenReader {
  readonly #tokens: readonly Token[];
  #at = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  get next(): Token {
    return this.#tokens[this.#at]!;
  }

  /** The token after `next`. */
  get second(): Token {
    return this.#tokens[this.#at + 1] ?? this.next;
  }

  take(): Token {
    const token = this.next;
    if (token.kind !== 'end') this.#at++;
    return token;
  }

  /** Whether the next token is one of these operators or keywords. String literals never match. */
  nextIs(...texts: readonly string[]): boolean {
    const { kind, text } = this.next;
    return (kind === 'mark' || kind === 'word') && texts.includes(text);
  }

  maybeTake(...texts: readonly string[]): string | undefined {
    return this.nextIs(...texts) ? this.take().text : undefined;
  }

  /** Whether this keyword comes next, ignoring newlines and semicolons. */
  isAhead(word: string): boolean {
    const isEnd = ({ kind, text }: Token): boolean =>
      kind === 'line' || (kind === 'mark' && text === ';');
    const found = this.#tokens.slice(this.#at).find((token) => !isEnd(token));
    return found?.kind === 'word' && found.text === word;
  }

  expect(text: string): void {
    if (this.maybeTake(text) === undefined) this.fail();
  }

  skipLines(): void {
    while (this.next.kind === 'line') this.#at++;
  }

  /** Throws mawk's syntax error for the next token. */
  fail(): never {
    const { kind, line, text } = this.next;
    if (kind === 'line') throw new AwkError(`line ${line}: syntax error at or near end of line`);
    if (kind === 'end') throw new AwkError(`line ${line}: syntax error at or near end of file`);
    if (text === '}') throw new AwkError(`line ${line}: extra '}'`);
    throw new AwkError(`line ${line}: syntax error at or near ${text}`);
  }
}
