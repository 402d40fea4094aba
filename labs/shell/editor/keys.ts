/** An input event: a named key, or text to insert. */
export type Key =
  | { readonly kind: 'text'; readonly text: string }
  /** `name` is, for example, `^A`, `M-b` or `up`. */
  | { readonly kind: 'key'; readonly name: string };

const sequences: Readonly<Record<string, string>> = {
  '[A': 'up',
  '[B': 'down',
  '[C': 'right',
  '[D': 'left',
  '[H': 'home',
  '[F': 'end',
  '[1~': 'home',
  '[7~': 'home',
  '[4~': 'end',
  '[8~': 'end',
  '[3~': 'delete',
  '[5~': 'page-up',
  '[6~': 'page-down',
  '[1;5C': 'M-f',
  '[1;3C': 'M-f',
  '[1;5D': 'M-b',
  '[1;3D': 'M-b',
  '[3;5~': 'M-d',
};

const PASTE_START = '\u001b[200~';
const PASTE_END = '\u001b[201~';

/** An unfinished paste is flushed once it reaches this many characters. */
const PENDING_MAX = 1_048_576;

/** Decodes terminal input into keys. An escape sequence may be split across chunks. */
export class KeyReader {
  #pending = '';

  push(chunk: string): void {
    this.#pending += chunk;
  }

  /** Removes and returns the input that hasn't been decoded yet. */
  takeRest(): string {
    const rest = this.#pending;
    this.#pending = '';
    return rest;
  }

  /**
   * Returns the next key, or undefined if no complete key is buffered. Consecutive characters come
   * as one text, unless `isSingle` is set.
   */
  next(isSingle = false): Key | undefined {
    const text = this.#pending;
    if (text === '') return undefined;
    if (text.startsWith(PASTE_START)) return this.#takePaste();
    const first = String.fromCodePoint(text.codePointAt(0)!);
    if (first === '\u001b') return this.#takeSequence();
    if (first < ' ' || first === '\u007f') {
      this.#drop(1);
      return { kind: 'key', name: controlName(first) };
    }
    const plain = isSingle ? first : /^[^\u0000-\u001f\u007f]+/.exec(text)![0];
    this.#drop(plain.length);
    return { kind: 'text', text: plain };
  }

  #takePaste(): Key | undefined {
    const end = this.#pending.indexOf(PASTE_END);
    if (end < 0) {
      const isInterrupted = this.#pending.endsWith('\u0003');
      if (this.#pending.length < PENDING_MAX && !isInterrupted) return undefined;
      this.#pending = isInterrupted ? '\u0003' : this.#pending + PASTE_END + PASTE_START;
      return this.next();
    }
    const text = this.#pending.slice(PASTE_START.length, end);
    this.#drop(end + PASTE_END.length);
    return { kind: 'text', text: text.replace(/\r\n?/g, '\n') };
  }

  #takeSequence(): Key | undefined {
    const match = /^\u001b(\[[\d;]*[A-Za-z~]|O[A-Za-z]|[^[O])/u.exec(this.#pending);
    if (match === null) {
      const { length } = /^\u001b(\[[\d;]*|O)?/.exec(this.#pending)![0];
      if (length === this.#pending.length) return undefined;
      // Drop an invalid sequence: it can never complete, and would block all later keys.
      this.#drop(length);
      return { kind: 'key', name: 'unknown' };
    }
    this.#drop(match[0].length);
    const body = match[1]!;
    const name = sequences[body] ?? sequences[body.replace(/^O/, '[')];
    if (name !== undefined) return { kind: 'key', name };
    if (body.length > 2) return { kind: 'key', name: 'unknown' };
    return { kind: 'key', name: `M-${body < ' ' || body === '\u007f' ? controlName(body) : body}` };
  }

  #drop(length: number): void {
    this.#pending = this.#pending.slice(length);
  }
}

function controlName(char: string): string {
  if (char === '\u007f') return '^H';
  if (char === '\n') return '^M';
  return `^${String.fromCharCode(char.charCodeAt(0) + 64)}`;
}
