import type { WebContainer, WebContainerProcess } from '@webcontainer/api';
import type { ExternalTerminal } from '../session/lab-terminals.ts';
import { TerminalFeed } from '../session/terminal/terminal-feed.ts';
import { readUntilExit } from './process-output.ts';

const GREETING =
  'This shell shares text files with the workstation.\r\n' +
  'Run one with `node run.mjs FILE.ts`. See README.md for more.\r\n';
const ENDED = '\r\nThe shell exited. Press any key to start a new one.\r\n';
/** What `jsh --osc` prints once it reads its input. Keys that arrive earlier are lost. */
const READY = '\x1b]654;interactive\x07';
/** TutorialKit relies on that signal, but it isn't documented, so the wait for it has a limit. */
const READY_LIMIT_MS = 5_000;

/** A terminal for the WebContainer's own shell, which has `node` and the lab's source files. */
export class Shell implements ExternalTerminal {
  readonly feed = new TerminalFeed();
  readonly #container: WebContainer;
  #process: WebContainerProcess | undefined;
  #input: WritableStreamDefaultWriter<string> | undefined;
  #size = { cols: 80, rows: 24 };
  #isRunning = false;
  /** Typed while the shell starts. */
  #earlyKeys = '';

  constructor(container: WebContainer) {
    this.#container = container;
    this.feed.push(GREETING);
    void this.#run();
  }

  type(text: string): void {
    if (!this.#isRunning) void this.#run();
    else if (this.#input === undefined) this.#earlyKeys += text;
    else this.#input.write(text).catch(() => undefined);
  }

  resize(cols: number, rows: number): void {
    this.#size = { cols, rows };
    this.#process?.resize(this.#size);
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    try {
      this.#process = await this.#container.spawn('jsh', ['--osc'], { terminal: this.#size });
      // The terminal is usually laid out while the process spawns.
      this.#process.resize(this.#size);
      await this.#follow(this.#process);
      this.feed.push(ENDED);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      this.feed.push(`\r\nThe shell failed: ${reason}\r\nPress any key to try again.\r\n`);
    } finally {
      this.#isRunning = false;
      this.#earlyKeys = '';
      this.#process = this.#input = undefined;
    }
  }

  /** Shows the output until the process exits, and connects the input once it's ready. */
  async #follow(process: WebContainerProcess): Promise<void> {
    const connect = (): void => {
      if (this.#input !== undefined) return;
      this.#input = process.input.getWriter();
      if (this.#earlyKeys !== '') this.type(this.#earlyKeys);
    };
    const timer = setTimeout(connect, READY_LIMIT_MS);
    // The signal may be split across chunks.
    let recent = '';
    await readUntilExit(process, (chunk) => {
      this.feed.push(chunk);
      recent = recent.slice(-READY.length) + chunk;
      if (recent.includes(READY)) connect();
    }).finally(() => clearTimeout(timer));
  }
}
