import type { Signal } from '../kernel/index.ts';

/** The result of a key press: text to echo, and possibly a signal to send. */
export interface KeyEffect {
  readonly echo: string;
  readonly signal?: Signal;
}

/** The longest editable line, in characters (Linux's `MAX_CANON`). */
export const LINE_CAPACITY = 4_095;
/** The maximum amount of unread input, in characters. */
export const INPUT_CAPACITY = 1_048_576;

const signalKeys: Readonly<Record<string, Signal>> = {
  '\u0003': 'SIGINT',
  '\u001a': 'SIGTSTP',
  '\u001c': 'SIGQUIT',
};

/**
 * Linux's terminal line discipline. It echoes keys, handles line editing and turns control keys
 * into signals. In cooked mode a read returns at most one line, and '' in the queue represents ^D.
 *
 * Not modelled: ^V, ^R, ^S and ^Q, which are treated as ordinary keys.
 *
 * Source: termios(3): ICANON, ECHO, ECHOE, ECHOK, ECHOCTL, ISIG and ICRNL, with the default keys
 */
export class LineDiscipline {
  readonly #ready: string[] = [];
  #readyLength = 0;
  #line: string[] = [];

  get isReadable(): boolean {
    return this.#ready.length > 0;
  }

  /** Takes one line or, in raw mode, all pending input. Returns undefined if there is none. */
  take(mode: 'raw' | 'cooked'): string | undefined {
    const text = this.#ready.shift();
    if (text === undefined) return undefined;
    this.#readyLength -= text.length;
    if (mode === 'cooked') return text;
    let all = text === '' ? '\u0004' : text;
    for (let next = this.#ready.shift(); next !== undefined; next = this.#ready.shift()) {
      all += next === '' ? '\u0004' : next;
    }
    this.#readyLength = 0;
    return all;
  }

  hasRoomFor(text: string): boolean {
    return this.#readyLength + text.length <= INPUT_CAPACITY;
  }

  /** Queues raw-mode input without processing it. */
  pressRaw(text: string): void {
    this.#push(text);
  }

  /** Processes one key in cooked mode. */
  press(key: string): KeyEffect {
    const signal = signalKeys[key];
    if (signal !== undefined) {
      this.flush();
      return { echo: shown(key), signal };
    }
    switch (key) {
      case '\r':
      case '\n':
        this.#finishLine('\n');
        return { echo: '\n' };
      case '\u0004':
        this.#finishLine('');
        return { echo: '' };
      case '\u007f':
      case '\b':
        return { echo: this.#erase(1) };
      case '\u0015':
        return { echo: this.#erase(this.#line.length) };
      case '\u0017':
        return { echo: this.#erase(this.#lastWordLength()) };
      default:
        if (this.#line.length >= LINE_CAPACITY) return { echo: '\u0007' };
        this.#line.push(key);
        return { echo: shown(key) };
    }
  }

  /** Makes an unfinished line readable, as Linux does when a program leaves canonical mode. */
  handOver(): void {
    if (this.#line.length > 0) this.#finishLine('');
  }

  /** Discards all unread input. */
  flush(): void {
    this.#ready.length = 0;
    this.#readyLength = 0;
    this.#line = [];
  }

  #finishLine(end: string): void {
    this.#push(this.#line.join('') + end);
    this.#line = [];
  }

  #push(text: string): void {
    if (!this.hasRoomFor(text)) return;
    this.#ready.push(text);
    this.#readyLength += text.length;
  }

  #erase(count: number): string {
    let echo = '';
    for (let left = count; left > 0; left--) {
      const key = this.#line.pop();
      if (key !== undefined) echo += '\b \b'.repeat(shown(key).length > 1 && key < ' ' ? 2 : 1);
    }
    return echo;
  }

  /** The number of characters that ^W erases: trailing spaces and the word before them. */
  #lastWordLength(): number {
    let at = this.#line.length;
    while (at > 0 && this.#line[at - 1] === ' ') at--;
    while (at > 0 && this.#line[at - 1] !== ' ') at--;
    return this.#line.length - at;
  }
}

/** A key as the terminal echoes it: `^C` for a control character. */
function shown(key: string): string {
  if (key === '\t' || key === '\n') return key;
  if (key < ' ') return `^${String.fromCharCode(key.charCodeAt(0) + 64)}`;
  return key;
}
