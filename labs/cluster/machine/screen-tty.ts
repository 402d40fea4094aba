import { MILLISECOND, sleep, type StreamError, type Task } from '../kernel/index.ts';
import { Tty } from './tty.ts';

/** A writer pauses for `PAUSE_US` after this many characters. */
const BURST = 1_048_576;
const PAUSE_US = 50 * MILLISECOND;
/** The most characters buffered for the UI. Past this, only the newest half is kept. */
const SHOWN_MAX = 4 * BURST;

/** A line editor turns bracketed paste on (`h`) at a prompt and off (`l`) when the line ends. */
const BRACKETED_PASTE = '\u001b[?2004';

/**
 * The terminal of a console. Its output is throttled in virtual time, not by waiting for the UI to
 * read it. If programs depended on how often the UI reads, a saved lab wouldn't replay exactly.
 */
export class ScreenTty extends Tty {
  #drawn = 0;
  #prompts = 0;
  #isEdited = false;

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

  override reset(): void {
    super.reset();
    this.#isEdited = false;
  }

  /** Writers are throttled by `BURST` only, never by a full buffer. */
  protected override get hasRoom(): boolean {
    return true;
  }

  #readEditing(text: string): void {
    const at = text.lastIndexOf(BRACKETED_PASTE);
    if (at < 0) return;
    this.#isEdited = text[at + BRACKETED_PASTE.length] === 'h';
    if (this.#isEdited) this.#prompts++;
    // Reset the output count for each command line. Typing a line key by key redraws it more often
    // than a replay does, which enters it all at once, and both must pause at the same point.
    this.#drawn = 0;
  }
}
