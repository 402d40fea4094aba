/** Terminal escape sequences for colours, titles and cursor movement. */
// oxlint-disable-next-line no-control-regex
const CONTROLS = /\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)|\x1b\[[0-9;?]*[ -/]*[@-~]|\x1b[@-Z\\^_=>]/g;

/**
 * Keeps the last lines of terminal output as plain text. It's a lightweight substitute for a
 * terminal emulator, and only handles line-oriented output.
 */
export class PlainScreen {
  readonly #count: number;
  #text = '';

  constructor(count: number) {
    this.#count = count;
  }

  write(text: string): void {
    const plain = (this.#text + text).replace(CONTROLS, '').replace(/\r\n/g, '\n');
    this.#text = plain.split('\n').slice(-this.#count).map(overwrite).join('\n');
  }

  get lines(): readonly string[] {
    return this.#text.split('\n');
  }
}

/** Applies carriage returns and backspaces to a line. */
function overwrite(line: string): string {
  const [last = ''] = line.split('\r').slice(-1);
  // oxlint-disable-next-line no-control-regex
  return last.replace(/[^\x08]\x08/g, '');
}
