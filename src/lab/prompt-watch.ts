import { PlainScreen } from './plain-screen.ts';

/** What bash prints before a prompt, and once a line was entered or given up. */
const ASKS = '\x1b[?2004h';
const HEARD = '\x1b[?2004l';
/**
 * The line of a prompt for a new command, and not for the rest of one. Something may stand before
 * it: `curl` does not end the last line of much that it fetches.
 */
const PROMPT = /[\w.-]+@[\w.-]+:.*[#$] /;
/** A prompt is on the first of the lines that follow. */
const LINES_MAX = 100;
/** More commands than this at a busy terminal, and the reader means something else. */
const WAITING_MAX = 20;
/** Ctrl-E and Ctrl-U: what stands on the line must not become part of the command. */
export const EMPTY_LINE = '\x05\x15';

/**
 * Types whole commands into one terminal, each at a prompt. A command typed while another runs
 * would be that other's input: `ssh`, for one, eats it.
 */
export class PromptWatch {
  readonly #type: (text: string) => void;
  readonly #waiting: { command: string; onTyped: () => void }[] = [];
  /** What was printed since bash last asked for a line; undefined where it does not ask. */
  #asked: PlainScreen | undefined;
  /** It is still there when a job in the background prints something below it. */
  #hasPrompt = false;

  constructor(type: (text: string) => void) {
    this.#type = type;
  }

  /** Some command has not been typed yet. */
  get isWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /** Whether another command would be dropped. */
  get isFull(): boolean {
    return this.#waiting.length >= WAITING_MAX;
  }

  /** Shape: false where the command waits for a prompt; `onTyped` hears when it waits no longer */
  run(command: string, onTyped: () => void): boolean {
    if (!this.isFull) this.#waiting.push({ command, onTyped });
    this.#maybeType();
    return this.#waiting.length === 0;
  }

  /** Drops the commands that haven't been typed. */
  clear(): void {
    this.#waiting.length = 0;
  }

  /** What the terminal printed. */
  hear(output: string): void {
    const [asked, heard] = [output.lastIndexOf(ASKS), output.lastIndexOf(HEARD)];
    if (heard !== -1) this.#takePrompt();
    if (asked > heard) this.#asked = new PlainScreen(LINES_MAX);
    this.#asked?.write(output.slice(Math.max(0, asked)));
    if (this.#asked?.lines.some((line) => PROMPT.test(line))) this.#hasPrompt = true;
    this.#maybeType();
  }

  #maybeType(): void {
    if (this.#waiting.length === 0 || !this.#hasPrompt) return;
    const { command, onTyped } = this.#waiting.shift()!;
    // What is typed now is drawn behind the prompt, which is no new one.
    this.#takePrompt();
    this.#type(`${EMPTY_LINE}${command}\r`);
    onTyped();
  }

  #takePrompt(): void {
    this.#asked = undefined;
    this.#hasPrompt = false;
  }
}
