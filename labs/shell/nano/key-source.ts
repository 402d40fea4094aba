import { select, type Process, type Task, type Terminal } from '../../cluster/kernel/index.ts';
import { KeyReader, type Key } from '../editor/keys.ts';

/** Reads key presses from a terminal in raw mode. */
export class KeySource {
  readonly #process: Process;
  readonly #terminal: Terminal;
  readonly #reader = new KeyReader();
  #isOver = false;

  constructor(process: Process, terminal: Terminal) {
    this.#process = process;
    this.#terminal = terminal;
  }

  /** Removes and returns any unread input, so that it can be handed back to the shell. */
  get rest(): string {
    return this.#reader.takeRest();
  }

  /**
   * Waits for the next key. A resize is reported as ^L (redraw).
   * @returns undefined once the terminal has closed.
   */
  *next(): Task<Key | undefined> {
    for (;;) {
      const key = this.#reader.next();
      if (key !== undefined) return key;
      if (this.#isOver) return undefined;
      const read = this.#process.go(this.#fill());
      const first = yield* select({ read: read.done, resized: this.#terminal.resized });
      if (first.which === 'resized') {
        read.cancel();
        return { kind: 'key', name: '^L' };
      }
    }
  }

  *#fill(): Task<void> {
    const chunk = yield* this.#process.read();
    if (chunk === '') this.#isOver = true;
    else this.#reader.push(chunk);
  }
}
