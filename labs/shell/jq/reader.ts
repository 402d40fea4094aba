import { charge, COST, limitDepth } from '../../cluster/kernel/index.ts';
import type { Json } from './value.ts';

export type ReadAttempt = { readonly value: Json } | { readonly error: string };

/**
 * Splits streamed text into JSON values, with or without whitespace between them. Each value is
 * available as soon as it's complete.
 */
export class JsonReader {
  #text = '';
  /** How far an unfinished value has been scanned, so each chunk is scanned once. */
  #scan: Scan | undefined;
  /** The number of lines consumed, for error messages. */
  line = 0;

  push(chunk: string): void {
    this.#text += chunk;
    if (this.#scan && findEnd(chunk, this.#scan) !== undefined) this.#scan = undefined;
  }

  get buffered(): number {
    return this.#text.length;
  }

  /** Returns the next value, or undefined if no complete value is buffered. */
  next(isEnd: boolean): ReadAttempt | undefined {
    if (this.#scan && !isEnd) return undefined;
    this.#drop(/^\s*/.exec(this.#text)![0].length);
    if (this.#text === '') return undefined;
    const scan: Scan = { depth: 0, isInString: false, isEscaped: false };
    const end = endOfValue(this.#text, scan);
    this.#scan = end === undefined ? scan : undefined;
    if (end === undefined && !isEnd) return undefined;
    if (end === undefined) return this.#unfinished();
    // A number or literal may continue in the next chunk.
    if (end === this.#text.length && !isEnd && /[\w.+-]$/.test(this.#text)) return undefined;
    const text = this.#text.slice(0, end);
    charge(text.length * COST.copy);
    const value = parse(text);
    if (value !== undefined) {
      this.#drop(end);
      this.#drop(/^[^\S\n]*\n?/.exec(this.#text)![0].length);
      return { value };
    }
    return this.#invalid(text);
  }

  #drop(length: number): void {
    this.line += this.#text.slice(0, length).split('\n').length - 1;
    this.#text = this.#text.slice(length);
  }

  #unfinished(): ReadAttempt {
    const { column, line } = this.#place(this.#text.length);
    this.#text = '';
    return { error: `Unfinished JSON term at EOF at line ${line}, column ${column}` };
  }

  #invalid(text: string): ReadAttempt {
    const { column, line } = this.#place(Math.min(text.length + 1, this.#text.length));
    this.#text = '';
    const what = /^[[{"]/.test(text) ? 'Invalid literal' : 'Invalid numeric literal';
    return { error: `${what} at line ${line}, column ${column}` };
  }

  #place(at: number): { readonly line: number; readonly column: number } {
    const before = this.#text.slice(0, at).split('\n');
    return { line: this.line + before.length, column: before.at(-1)!.length };
  }
}

function parse(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}

/** Returns the end offset of the first value, or undefined if it's incomplete. */
function endOfValue(text: string, scan: Scan): number | undefined {
  if (/^[[{"]/.test(text)) return findEnd(text, scan);
  return /^[^\s[\]{}",:]+|^./.exec(text)![0].length;
}

interface Scan {
  depth: number;
  isInString: boolean;
  isEscaped: boolean;
}

/**
 * Continues scanning a string, array or object. Returns its end offset, or undefined if it doesn't
 * end within `text`.
 */
function findEnd(text: string, scan: Scan): number | undefined {
  for (let at = 0; at < text.length; at++) {
    const char = text[at]!;
    if (scan.isEscaped) scan.isEscaped = false;
    else if (char === '"') scan.isInString = !scan.isInString;
    else if (scan.isInString) scan.isEscaped = char === '\\';
    else if (char === '[' || char === '{') limitDepth(++scan.depth);
    else if (char === ']' || char === '}') scan.depth--;
    if (scan.depth === 0 && !scan.isInString) return at + 1;
  }
  return undefined;
}
