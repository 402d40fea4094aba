import type { Process, Task, WindowSize } from '../cluster/kernel/index.ts';

/** The size to assume when stdout isn't a terminal. */
const FALLBACK: WindowSize = { columns: 80, rows: 24 };

const ALTERNATE_SCREEN = '\u001b[?1049h';
const ENTER = `${ALTERNATE_SCREEN}\u001b[H\u001b[2J`;
export const LEAVE_FULL_SCREEN = '\u001b[?1049l';

/** Whether a terminal is on its alternate screen once it has shown `output`. */
export function isFullScreenAfter(output: string, wasFullScreen: boolean): boolean {
  const enteredAt = output.lastIndexOf(ALTERNATE_SCREEN);
  const leftAt = output.lastIndexOf(LEAVE_FULL_SCREEN);
  return enteredAt === leftAt ? wasFullScreen : enteredAt > leftAt;
}

/**
 * Draws full-screen programs. It uses the terminal's alternate screen, so the previous contents
 * return on exit, and only sends the lines that changed.
 *
 * Lines must fit the terminal's width. They may contain colour sequences, as from `reverseVideo`.
 */
export class FullScreen {
  readonly #process: Process;
  #shown: string[] = [];
  #size: WindowSize = FALLBACK;

  constructor(process: Process) {
    this.#process = process;
  }

  get size(): WindowSize {
    return this.#process.streams[1]?.terminal?.size ?? FALLBACK;
  }

  open(): Task<void> {
    return this.#process.print(ENTER);
  }

  close(): Task<void> {
    return this.#process.print(LEAVE_FULL_SCREEN);
  }

  /** Draws `lines` from the top of the screen, then positions the cursor. */
  *paint(
    lines: readonly string[],
    cursor?: { readonly row: number; readonly column: number },
  ): Task<void> {
    const { columns, rows } = this.size;
    let out = '';
    if (columns !== this.#size.columns || rows !== this.#size.rows) {
      this.#size = this.size;
      this.#shown = [];
      out += '\u001b[2J';
    }
    for (let row = 0; row < rows; row++) {
      const line = lines[row] ?? '';
      if (line === (this.#shown[row] ?? '')) continue;
      out += `\u001b[${row + 1};1H${line}\u001b[K`;
      this.#shown[row] = line;
    }
    const { column, row } = cursor ?? { column: columns - 1, row: rows - 1 };
    yield* this.#process.print(`${out}\u001b[${row + 1};${column + 1}H`);
  }
}

export function reverseVideo(text: string): string {
  return text === '' ? '' : `\u001b[7m${text}\u001b[m`;
}
