import { PlainScreen } from '../session/terminal/plain-screen.ts';

/** Bash turns bracketed paste off when it accepts a line, and on again at the next prompt. */
const ACCEPTED = '\x1b[?2004l';
const PROMPT = '\x1b[?2004h';
const ALTERNATE_SCREEN = '\x1b[?1049h';
const PROMPT_TEXT = /[\w.-]+@[\w.-]+:\S*[#$] /g;
const LINES_MAX = 200;

/**
 * One command's output as plain text, cut from the terminal stream that follows its typing. What
 * background jobs print after the prompt returns is included.
 */
export class CommandOutput {
  isDone = false;
  /** An editor or `watch` has taken over the screen, which plain text can't show. */
  isFullScreen = false;
  #screen: PlainScreen | undefined;
  readonly #background = new PlainScreen(LINES_MAX);
  readonly #linesMax: number;

  constructor(linesMax = LINES_MAX) {
    this.#linesMax = linesMax;
  }

  get text(): string {
    if (this.isFullScreen) return '';
    const screenText = this.#screen?.lines.join('\n') ?? '';
    return (screenText + this.#background.lines.join('\n').replace(PROMPT_TEXT, '')).trimEnd();
  }

  write(chunk: string): void {
    if (this.isDone) return this.#background.write(chunk);
    const start = this.#screen ? 0 : chunk.indexOf(ACCEPTED);
    if (start === -1) return;
    this.#screen ??= new PlainScreen(this.#linesMax);
    const end = chunk.indexOf(PROMPT, start);
    const output = chunk.slice(start, end === -1 ? undefined : end);
    this.isFullScreen ||= output.includes(ALTERNATE_SCREEN);
    this.isDone = end !== -1;
    this.#screen.write(output);
    if (this.isDone) this.#background.write(chunk.slice(end));
  }
}
