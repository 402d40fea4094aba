import {
  MILLISECOND,
  sleep,
  type Host,
  type Kernel,
  type StreamError,
  type Task,
  type WindowSize,
} from '../kernel/index.ts';
import { findPrompt, type ShellPrompt } from './prompt-log.ts';
import { Tty } from './tty.ts';

/** A writer pauses for `PAUSE_US` after this many characters. */
const BURST = 1_048_576;
const PAUSE_US = 50 * MILLISECOND;
/** The most characters buffered for the UI. Past this, only the newest half is kept. */
const SHOWN_MAX = 4 * BURST;
/** Lines that were typed ahead can each end before the UI hears of the first. */
const PROMPTS_KEPT = 32;
const LINE_KEPT_CHARS = 4_096;

/** A line editor turns bracketed paste on (`h`) at a prompt and off (`l`) when the line ends. */
const BRACKETED_PASTE = '\u001b[?2004';

/**
 * The terminal of a console. Its output is throttled in virtual time, not by waiting for the UI to
 * read it. If programs depended on how often the UI reads, a saved lab wouldn't replay exactly.
 */
export class ScreenTty extends Tty {
  /** The latest prompts for a new command, oldest first, numbered as `prompt` is. */
  readonly mainPrompts: (ShellPrompt & { readonly number: number })[] = [];
  readonly #kernel: Kernel;
  #drawn = 0;
  #prompts = 0;
  #isEdited = false;
  /** All output since the prompt began. Printing it again redraws the line. */
  #line = '';

  constructor(host: Host, size: WindowSize, name: string) {
    super(host, size, name);
    this.#kernel = host.kernel;
  }

  /**
   * The sequence number of the active shell prompt, local or over ssh. Undefined if no line is
   * being edited.
   */
  get prompt(): number | undefined {
    return this.#isEdited ? this.#prompts : undefined;
  }

  override *write(text: string): Task<StreamError | undefined> {
    this.#drawn += text.length;
    if (this.#drawn > BURST) {
      this.#drawn = 0;
      yield* sleep(PAUSE_US);
    }
    const error = yield* super.write(text);
    this.forgetBeyond(SHOWN_MAX);
    this.#readEditing(text);
    return error;
  }

  /** Prints lines that come from no process, above the line that's being edited if there is one. */
  interject(lines: string): void {
    this.announce(this.#isEdited ? `\r\u001b[J${lines}${this.#line}` : `\n${lines}`);
  }

  override reset(): void {
    super.reset();
    this.#isEdited = false;
  }

  /** Writers are throttled by `BURST` only, never by a full buffer. */
  protected override get hasRoom(): boolean {
    return true;
  }

  #addPrompt(printed: string): void {
    const number = ++this.#prompts;
    const prompt = findPrompt(this.#kernel, printed);
    if (prompt === undefined || prompt.isContinuation) return;
    if (this.mainPrompts.push({ ...prompt, number }) > PROMPTS_KEPT) this.mainPrompts.shift();
  }

  #readEditing(text: string): void {
    const at = text.lastIndexOf(BRACKETED_PASTE);
    if (at < 0) {
      if (this.#isEdited && this.#line.length < LINE_KEPT_CHARS) this.#line += text;
      return;
    }
    this.#isEdited = text[at + BRACKETED_PASTE.length] === 'h';
    this.#line = text.slice(at + BRACKETED_PASTE.length + 1);
    if (this.#isEdited) this.#addPrompt(this.#line);
    // Reset the output count for each command line. Typing a line key by key redraws it more often
    // than a replay does, which enters it all at once, and both must pause at the same point.
    this.#drawn = 0;
  }
}
