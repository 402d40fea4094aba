/** An escape sequence, such as an arrow key or a bracketed paste marker. */
const KEY = /^\x1b(?:\[[\d;]*|O)[A-Za-z~]/;

/** A placeholder for a Tab completion, whose result only the shell knows. */
const COMPLETED = '…';

/**
 * Reconstructs command lines from the keys typed at a prompt.
 *
 * It supports the common editing keys and history, but not history search or completion. The result
 * only has to be close enough for the reader to recognize the command.
 */
export class TypedLine {
  readonly #history: string[] = [];
  /** The index into the history. It equals the history's length on a new line. */
  #at = 0;
  #text = '';
  #cursor = 0;
  /** After two Tabs on an empty line, the shell asks whether to list every command. */
  #emptyTabs = 0;

  /** Returns the non-empty lines that these keys complete. */
  type(keys: string): string[] {
    const ended: string[] = [];
    for (let rest = keys; rest !== '';) {
      const [key] = KEY.exec(rest) ?? [String.fromCodePoint(rest.codePointAt(0)!)];
      rest = rest.slice(key.length);
      const line = key === '\r' || key === '\n' ? this.#end() : this.#press(key);
      if (line) ended.push(line);
    }
    return ended;
  }

  get isEmpty(): boolean {
    return this.#text === '' && this.#emptyTabs === 0;
  }

  #press(key: string): void {
    const isAsked = this.#emptyTabs > 1;
    this.#emptyTabs = key === '\t' && this.#text === '' ? this.#emptyTabs + 1 : 0;
    if (this.#emptyTabs > 0 || (isAsked && /^[yn]$/i.test(key))) return;
    const before = this.#text.slice(0, this.#cursor);
    const after = this.#text.slice(this.#cursor);
    switch (key) {
      case '\x7f':
      case '\b':
        return this.#show(before.slice(0, -1), after);
      case '\t':
        return this.#show(before.endsWith(COMPLETED) ? before : before + COMPLETED, after);
      case '\x01':
      case '\x1b[H':
        return this.#show('', this.#text);
      case '\x05':
      case '\x1b[F':
        return this.#show(this.#text);
      case '\x1b[D':
        return this.#show(before.slice(0, -1), before.slice(-1) + after);
      case '\x1b[C':
        return this.#show(before + after.slice(0, 1), after.slice(1));
      case '\x1b[3~':
        return this.#show(before, after.slice(1));
      case '\x1b[A':
        return this.#recall(Math.max(0, this.#at - 1));
      case '\x1b[B':
        return this.#recall(Math.min(this.#history.length, this.#at + 1));
      case '\x03':
        return this.#recall(this.#history.length);
      case '\x0b':
        return this.#show(before);
      case '\x15':
        return this.#show('', after);
      case '\x17':
        return this.#show(before.replace(/\S+\s*$/, ''), after);
      case '.':
        // ssh takes `~.` for itself, and the next line is typed at another prompt.
        return /^~+$/.test(this.#text) ? this.#show('') : this.#show(before + key, after);
      default:
        if (key >= ' ' && !key.startsWith('\x1b')) this.#show(before + key, after);
    }
  }

  #show(before: string, after = ''): void {
    this.#text = before + after;
    this.#cursor = before.length;
  }

  #recall(at: number): void {
    this.#at = at;
    this.#show(this.#history[at] ?? '');
  }

  #end(): string {
    this.#emptyTabs = 0;
    const line = this.#text.trim();
    if (line !== '' && line !== this.#history.at(-1)) this.#history.push(line);
    this.#recall(this.#history.length);
    return line;
  }
}
