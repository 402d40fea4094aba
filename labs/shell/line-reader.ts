import type { Process, Task } from '../cluster/kernel/index.ts';
import { chargeBufferedInput } from './buffered-input.ts';

/** Reads stdin line by line. A final line without a newline is discarded. */
export class LineReader {
  readonly #process: Process;
  #rest = '';

  constructor(process: Process) {
    this.#process = process;
  }

  *next(): Task<string | undefined> {
    for (;;) {
      const end = this.#rest.indexOf('\n');
      if (end >= 0) {
        const line = this.#rest.slice(0, end);
        this.#rest = this.#rest.slice(end + 1);
        return line;
      }
      const text = yield* this.#process.read();
      if (text === '') return undefined;
      this.#rest += text;
      yield* chargeBufferedInput(this.#process, this.#rest.length);
    }
  }
}
