import { PlainScreen } from './plain-screen.ts';

/** Bash turns bracketed paste on before a prompt, and off when the line is entered or cancelled. */
const PASTE_MODE_ON = '\x1b[?2004h';
const PASTE_MODE_OFF = '\x1b[?2004l';
/**
 * Matches the primary prompt, but not a continuation prompt. It isn't anchored, because output from
 * commands such as `curl` often lacks a final newline.
 */
const PROMPT = /[\w.-]+@([\w.-]+):.*[#$] /;
/** How many lines of output to search for the prompt. */
const LINES_MAX = 100;
/** The most commands that can be queued for a busy terminal. Any more are dropped. */
const WAITING_MAX = 20;
/** Ctrl-E and Ctrl-U, which clear any half-typed text before a command is inserted. */
export const CLEAR_LINE_KEYS = '\x05\x15';
const CTRL_C = '\x03';

/** Each prompt that a shell prints is a new object. */
export interface Prompt {
  readonly host: string;
}

interface QueuedCommand {
  readonly command: string;
  readonly onTyped: () => void;
  /** The reader's keys that must follow this command. */
  keysAfter: string[];
}

/**
 * Queues commands for one terminal and types each at a prompt. If it were typed earlier, the
 * running command, such as `ssh`, could consume it as input.
 */
export class PromptWatcher {
  readonly #type: (text: string) => void;
  readonly #waiting: QueuedCommand[] = [];
  /** The output since bash started reading a line, or undefined if it isn't reading one. */
  #asked: PlainScreen | undefined;
  /** Stays set if a background job prints below the prompt. */
  #prompt: Prompt | undefined;
  /** The last queued command that was typed, until the next prompt. */
  #running: QueuedCommand | undefined;

  constructor(type: (text: string) => void) {
    this.#type = type;
  }

  get prompt(): Prompt | undefined {
    return this.#prompt;
  }

  get isWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /** Whether another command would be dropped. */
  get isFull(): boolean {
    return this.#waiting.length >= WAITING_MAX;
  }

  /** Returns false if the command has to wait for a prompt. `onTyped` is called once it's typed. */
  run(command: string, onTyped: () => void): boolean {
    if (!this.isFull) this.#waiting.push({ command, onTyped, keysAfter: [] });
    this.#maybeType();
    return this.#waiting.length === 0;
  }

  /**
   * Sends the reader's keys. They normally go straight to the running command. Keys that waited for
   * the lab to start weren't meant for it, so they wait for the commands that were clicked first.
   */
  typeKeys(keys: string, wereDelayed: boolean): void {
    const last = this.#waiting.at(-1);
    const isHolding = this.#waiting.some(({ keysAfter }) => keysAfter.length > 0);
    if (keys.includes(CTRL_C)) {
      // As in a real terminal, Ctrl-C acts at once and discards what was typed ahead.
      for (const queued of [...this.#waiting, this.#running]) queued?.keysAfter.splice(0);
      this.#type(keys);
    } else if (last && (wereDelayed || isHolding)) last.keysAfter.push(keys);
    else if (this.#running && wereDelayed) this.#running.keysAfter.push(keys);
    else {
      // The running command may be waiting for input, so never keep live keys from it.
      this.#typeKeysAfter(this.#running);
      this.#type(keys);
    }
  }

  /** Drops the commands that haven't been typed, but not the keys that waited for them. */
  clear(): void {
    const keys = this.#waiting.splice(0).flatMap(({ keysAfter }) => keysAfter);
    for (const one of keys) this.typeKeys(one, true);
  }

  /** Call with all of the terminal's output. */
  handleOutput(output: string): void {
    const [asked, pasteOffAt] = [
      output.lastIndexOf(PASTE_MODE_ON),
      output.lastIndexOf(PASTE_MODE_OFF),
    ];
    if (pasteOffAt !== -1) this.#takePrompt();
    if (asked > pasteOffAt) this.#asked = new PlainScreen(LINES_MAX);
    this.#asked?.write(output.slice(Math.max(0, asked)));
    const host = PROMPT.exec(this.#asked?.lines.join('\n') ?? '')?.[1];
    if (host !== undefined) this.#prompt ??= { host };
    if (this.#prompt) {
      const ended = this.#running;
      this.#running = undefined;
      this.#typeKeysAfter(ended);
    }
    this.#maybeType();
  }

  #maybeType(): void {
    if (this.#waiting.length === 0 || !this.#prompt) return;
    this.#running = this.#waiting.shift()!;
    const { command, onTyped } = this.#running;
    // Mark the prompt as used, so that the command's echo isn't mistaken for a new one.
    this.#takePrompt();
    // A bracketed paste keeps a tab from completing, and enters several lines as one command.
    const keys = /[\t\n]/.test(command) ? `\x1b[200~${command}\x1b[201~` : command;
    this.#type(`${CLEAR_LINE_KEYS}${keys}\r`);
    onTyped();
  }

  #typeKeysAfter(queued: QueuedCommand | undefined): void {
    for (const keys of queued?.keysAfter.splice(0) ?? []) {
      if (keys.includes('\r')) this.#takePrompt();
      this.#type(keys);
    }
  }

  #takePrompt(): void {
    this.#asked = undefined;
    this.#prompt = undefined;
  }
}
