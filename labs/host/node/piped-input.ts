/*
 * Enters piped input one command at a time, each at its own prompt. Typed all at once, the lines
 * would go to whichever program reads the terminal first, such as `ssh`.
 */
import { MINUTE, SECOND } from '../../cluster/kernel/index.ts';
import { isBlankOrComment, isComplete } from '../../markdown/commands.ts';
import type { LabReply, LabRequest } from '../protocol/protocol.ts';
import type { Prompt } from '../protocol/shells.ts';
import { ESCAPE } from './prompt.ts';

const COMMAND_MINUTES_MAX = 10;
/** As timeout(1) exits. */
const TIMED_OUT = 124;
const SYNTAX_ERROR = 2;
/** How an unfinished line of output ends if it asks something, as in `Proceed? [y/N]: `. */
const QUESTION = /(?:[:?]|\[y\/n\]) $/i;
/** A question waits this long, in case the rest of an ordinary line is still on its way. */
const QUESTION_US = SECOND;

export interface PipedTerminal {
  readonly name: string;
  readonly type: (keys: string) => void;
  /** The last line of output, if it hasn't ended. */
  readonly pendingLine: () => string;
  /** Called once, when every line has run or one can't. */
  readonly finish: (status: number, problem?: string) => void;
}

export class PipedInput {
  readonly #terminal: PipedTerminal;
  readonly #lines: string[] = [];
  #partialLine = '';
  #hasEnded = false;
  #isFinished = false;
  #isReady = false;
  #isHeld = false;
  #hasLoggedOut = false;
  #prompt: Prompt | undefined;
  /** The last command, until the prompt after it appears. */
  #running: { readonly text: string; readonly prompt: Prompt; code?: number } | undefined;
  /** Recognizes the reply that ends a control, such as `skip`. */
  #awaited: ((reply: LabReply) => boolean) | undefined;
  #status = 0;
  #nowUs = 0;
  #typedUs = 0;
  #outputUs = 0;
  #isAsleep = false;

  constructor(terminal: PipedTerminal) {
    this.#terminal = terminal;
  }

  /** That of the last command to end. */
  get status(): number {
    return this.#status;
  }

  add(text: string): void {
    const lines = (this.#partialLine + text).split('\n');
    this.#partialLine = lines.pop()!;
    for (const line of lines) this.#lines.push(line.replace(/\r$/, ''));
    this.#advance();
  }

  end(): void {
    this.#hasEnded = true;
    this.add('\n');
  }

  /** Holds back the next line until the lab has carried out a control. */
  waitForEndOf(request: LabRequest): void {
    if (request.type === 'why') this.#awaited = ({ type }) => type === 'why';
    if (request.type === 'skip') {
      const untilUs = this.#nowUs + request.byUs;
      this.#awaited = (reply) =>
        reply.type === 'clock' && reply.clock.nowUs >= untilUs && !reply.clock.fastForward;
      this.#typedUs = untilUs;
    }
    if (request.type === 'solve') {
      this.#awaited = (reply) =>
        reply.type === 'steps' &&
        reply.steps.some(({ id, state }) => id === request.step && state === 'passed');
    }
  }

  /** Holds back the next line until the returned function is called. */
  hold(): () => void {
    this.#isHeld = true;
    return () => {
      this.#isHeld = false;
      this.#advance();
    };
  }

  handleReply(reply: LabReply): void {
    if (reply.type === 'boot') this.#isReady = reply.state === 'ready';
    if (reply.type === 'output' && reply.terminal === this.#terminal.name) {
      this.#outputUs = this.#nowUs;
      this.#hasLoggedOut ||= reply.text.includes(
        `\n${reply.terminal} login: root (automatic login)`,
      );
    }
    if (reply.type === 'shells') this.#prompt = reply.prompts[this.#terminal.name];
    if (reply.type === 'clock') ({ isAsleep: this.#isAsleep, nowUs: this.#nowUs } = reply.clock);
    if (reply.type === 'command' && reply.line === this.#running?.text)
      this.#running.code = reply.code;
    if (this.#awaited?.(reply)) this.#awaited = undefined;
    // The lab is in the middle of a report.
    setImmediate(() => this.#advance());
  }

  #advance(): void {
    if (!this.#isReady || this.#isHeld || this.#isFinished) return;
    if (this.#hasLoggedOut) {
      this.#handleLogout();
      return;
    }
    const prompt = this.#prompt;
    if (this.#awaited || !prompt || prompt.number === this.#running?.prompt.number) {
      this.#handleWait();
      return;
    }
    if (this.#running) this.#status = this.#running.code ?? prompt.status;
    this.#running = undefined;
    while (this.#lines.length > 0 && isBlankOrComment(this.#lines[0]!)) this.#lines.shift();

    if (this.#lines[0]?.startsWith(ESCAPE)) {
      this.#type(`${this.#lines.shift()}\r`);
      setImmediate(() => this.#advance());
      return;
    }
    const text = this.#takeCommand();
    if (text !== undefined) {
      this.#running = { text, prompt };
      // A bracketed paste keeps tabs from completing, and enters several lines as one command.
      this.#type(`\u001b[200~${text}\u001b[201~\r`);
    } else if (this.#hasEnded && this.#lines.length > 0) {
      this.#finish(SYNTAX_ERROR, `The input ended in the middle of a command: ${this.#lines[0]}`);
    } else if (this.#hasEnded) {
      this.#finish(this.#status);
    }
  }

  /** The lab starts a new shell, but a script means to stop. Nothing reports the old status. */
  #handleLogout(): void {
    const text = this.#running?.text.trim() ?? '';
    const codes = [...text.matchAll(/\bexit\b *([^\s;)}]*)/g)].map(([, code]) => code!);
    if (/^(?:exit|logout)$/.test(text)) this.#finish(this.#status);
    else if (codes.length === 1 && /^\d+$/.test(codes[0]!)) this.#finish(Number(codes[0]) % 256);
    else this.#finish(1, 'The shell exited with an unknown status. Give `exit` a number.');
  }

  #handleWait(): void {
    const quietUs = this.#nowUs - Math.max(this.#outputUs, this.#typedUs);
    const isAsked = quietUs >= QUESTION_US && QUESTION.test(this.#terminal.pendingLine());
    if (isAsked && !this.#awaited && this.#lines.length > 0) {
      this.#type(`${this.#lines.shift()}\r`);
      return;
    }
    const isOverdue = this.#nowUs - this.#typedUs > COMMAND_MINUTES_MAX * MINUTE;
    if (!this.#hasEnded || !(isOverdue || this.#isAsleep)) return;
    const subject = this.#running ? `\`${this.#running.text.split('\n')[0]}\`` : 'The last line';
    this.#finish(
      TIMED_OUT,
      `${subject} didn’t end within ${COMMAND_MINUTES_MAX} simulated minutes, so no more lines were run. It may be waiting for keys, or for Ctrl-C.`,
    );
  }

  /** Takes lines until bash would stop prompting for more. */
  #takeCommand(): string | undefined {
    for (let count = 1; count <= this.#lines.length; count++) {
      const text = this.#lines.slice(0, count).join('\n');
      if (!isComplete(text)) continue;
      this.#lines.splice(0, count);
      return text;
    }
    return undefined;
  }

  #type(keys: string): void {
    this.#typedUs = this.#nowUs;
    this.#isAsleep = false;
    this.#terminal.type(keys);
  }

  #finish(status: number, problem?: string): void {
    this.#isFinished = true;
    this.#terminal.finish(status, problem);
  }
}
