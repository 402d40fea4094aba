/* Turns a terminal's output into lines without escape codes, as they would end up on a screen. */

/** A control sequence, a title, another escape, or one character. */
// oxlint-disable-next-line no-control-regex
const TOKEN = /\u001b\[([\d;?]*)([@-~])|\u001b\][^\u0007]*\u0007|\u001b[()]?[^]|[^]/gu;

export class PlainText {
  readonly #writeLine: (line: string) => void;
  /** Held back until it ends, since a shell redraws the line that is being typed. */
  #line: string[] = [];
  #column = 0;

  constructor(writeLine: (line: string) => void) {
    this.#writeLine = writeLine;
  }

  /** The line that hasn't ended yet, such as a prompt. */
  get pending(): string {
    return Array.from(this.#line, (character) => character ?? ' ').join('');
  }

  write(text: string): void {
    for (const [token, parameter, action] of text.matchAll(TOKEN)) {
      if (action !== undefined) this.#handleSequence(action, Number(parameter));
      else if (token === '\n') this.#endLine();
      else if (token === '\r') this.#column = 0;
      else if (token === '\b') this.#handleSequence('D', 1);
      else if (token === '\t' || !/\p{Cc}/u.test(token)) this.#line[this.#column++] = token;
    }
  }

  #handleSequence(action: string, parameter: number): void {
    if (action === 'C') this.#column += parameter || 1;
    else if (action === 'D') this.#column = Math.max(0, this.#column - (parameter || 1));
    else if (action === 'K' || action === 'J') this.#line.splice(parameter ? 0 : this.#column);
  }

  #endLine(): void {
    this.#writeLine(`${this.pending}\n`);
    this.#line = [];
    this.#column = 0;
  }
}
