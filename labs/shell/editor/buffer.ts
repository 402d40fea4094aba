import { splitClusters } from './cells.ts';

/** The line being edited, with its cursor and kill buffer. */
export class EditBuffer {
  #chars: string[] = [];
  #cursor = 0;
  /** The most recently killed text, which ^Y yanks. */
  #killed = '';
  #isKilling = false;

  get text(): string {
    return this.#chars.join('');
  }

  get chars(): readonly string[] {
    return this.#chars;
  }

  get cursor(): number {
    return this.#cursor;
  }

  get before(): string {
    return this.#chars.slice(0, this.#cursor).join('');
  }

  set(text: string): void {
    this.#chars = splitClusters(text);
    this.#cursor = this.#chars.length;
  }

  insert(text: string): void {
    const tail = this.#chars.slice(this.#cursor).join('');
    this.#chars = splitClusters(this.before + text + tail);
    this.#cursor = this.#chars.length - splitClusters(tail).length;
  }

  /** Replaces the `count` UTF-16 code units before the cursor with `text`. */
  replaceBefore(count: number, text: string): void {
    const kept = this.before.slice(0, this.before.length - count);
    const tail = this.#chars.slice(this.#cursor);
    const head = splitClusters(kept + text);
    this.#chars = [...head, ...tail];
    this.#cursor = head.length;
  }

  moveTo(cursor: number): void {
    this.#cursor = Math.max(0, Math.min(cursor, this.#chars.length));
  }

  /** Deletes and returns the text between the cursor and `from`, in either direction. */
  deleteTo(from: number): string {
    const other = Math.max(0, Math.min(from, this.#chars.length));
    const [start, end] = [Math.min(other, this.#cursor), Math.max(other, this.#cursor)];
    this.#cursor = start;
    return this.#chars.splice(start, end - start).join('');
  }

  /** Like `deleteTo`, but saves the text for ^Y. Consecutive kills accumulate. */
  killTo(from: number, wasKilling: boolean): void {
    const isBackward = from < this.#cursor;
    const text = this.deleteTo(from);
    const before = wasKilling ? this.#killed : '';
    this.#killed = isBackward ? text + before : before + text;
    this.#isKilling = true;
  }

  yank(): void {
    this.insert(this.#killed);
  }

  /** Returns whether the previous key killed text, and resets that flag. */
  takeKilling(): boolean {
    const isKilling = this.#isKilling;
    this.#isKilling = false;
    return isKilling;
  }

  /** ^T: swaps the characters around the cursor. */
  transpose(): void {
    const right = Math.min(this.#cursor, this.#chars.length - 1);
    if (right < 1) return;
    const [first, second] = [this.#chars[right - 1]!, this.#chars[right]!];
    this.#chars.splice(right - 1, 2, second, first);
    this.#cursor = right + 1;
  }

  /**
   * Finds the start of the word before the cursor. A word is a run of letters and digits or, with
   * `isBlankSeparated`, of any non-whitespace characters.
   */
  wordStart(isBlankSeparated: boolean): number {
    const isWord = wordTest(isBlankSeparated);
    let at = this.#cursor;
    while (at > 0 && !isWord(this.#chars[at - 1]!)) at--;
    while (at > 0 && isWord(this.#chars[at - 1]!)) at--;
    return at;
  }

  wordEnd(): number {
    const isWord = wordTest(false);
    let at = this.#cursor;
    while (at < this.#chars.length && !isWord(this.#chars[at]!)) at++;
    while (at < this.#chars.length && isWord(this.#chars[at]!)) at++;
    return at;
  }
}

function wordTest(isBlankSeparated: boolean): (char: string) => boolean {
  return isBlankSeparated ? (char) => !/\s/.test(char) : (char) => /[\p{L}\p{N}]/u.test(char);
}
