/** Maximum history length. bash's HISTSIZE defaults to 500, but Debian sets 1,000 for users. */
export const HISTORY_CAPACITY = 1_000;

/** The lines that were typed at a shell, oldest first. */
export class History {
  readonly #lines: string[] = [];
  /** The number that `history` prints for the oldest remaining line. */
  #first = 1;

  get lines(): readonly string[] {
    return this.#lines;
  }

  get firstNumber(): number {
    return this.#first;
  }

  add(line: string): void {
    if (line.trim() === '') return;
    this.#lines.push(line);
    if (this.#lines.length > HISTORY_CAPACITY) {
      this.#lines.shift();
      this.#first++;
    }
  }

  clear(): void {
    this.#lines.length = 0;
    this.#first = 1;
  }
}
