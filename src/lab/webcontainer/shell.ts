import type { WebContainer, WebContainerProcess } from '@webcontainer/api';
import type { ExternalTerminal } from '../session/lab-terminals.ts';
import { TerminalFeed } from '../session/terminal/terminal-feed.ts';
import { readUntilExit } from './process-output.ts';

const GREETING =
  'This shell shares source files with the workstation.\r\n' +
  'Run one with `node run.mjs FILE.ts`. See README.md for more.\r\n';
const ENDED = '\r\nThe shell exited. Press any key to start a new one.\r\n';

/** A terminal for the WebContainer's own shell, which has `node` and the lab's source files. */
export class Shell implements ExternalTerminal {
  readonly feed = new TerminalFeed();
  readonly #container: WebContainer;
  #process: WebContainerProcess | undefined;
  #input: WritableStreamDefaultWriter<string> | undefined;
  #size = { cols: 80, rows: 24 };
  #isStarting = false;

  constructor(container: WebContainer) {
    this.#container = container;
    this.feed.push(GREETING);
    this.#start();
  }

  type(text: string): void {
    if (this.#input === undefined) this.#start();
    else this.#input.write(text).catch(() => undefined);
  }

  resize(cols: number, rows: number): void {
    this.#size = { cols, rows };
    this.#process?.resize(this.#size);
  }

  #start(): void {
    if (this.#isStarting) return;
    this.#isStarting = true;
    this.#run()
      // The container has shut down, which also removes this terminal.
      .catch(() => undefined)
      .finally(() => {
        this.#isStarting = false;
        this.#process = this.#input = undefined;
      });
  }

  async #run(): Promise<void> {
    this.#process = await this.#container.spawn('jsh', { terminal: this.#size });
    this.#input = this.#process.input.getWriter();
    await readUntilExit(this.#process, (chunk) => this.feed.push(chunk));
    this.feed.push(ENDED);
  }
}
