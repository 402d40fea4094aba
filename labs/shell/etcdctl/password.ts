import type { Process, Task } from '../../cluster/kernel/index.ts';
import { readHidden } from '../hidden-line.ts';
import { EXIT, Failure } from './failure.ts';
import { LineReader } from '../line-reader.ts';

/**
 * The error that `stty` prints if stdin isn't a terminal. Real etcdctl runs it to turn off echo.
 */
const NO_TERMINAL = "stty: 'standard input': Inappropriate ioctl for device\n";

/**
 * Prompts for passwords without echoing them. If stdin isn't a terminal, each prompt reads one line
 * from it.
 *
 * @see github.com/bgentry/speakeasy `Ask`
 */
export class PasswordPrompt {
  readonly #process: Process;
  readonly #lines: LineReader;

  constructor(process: Process) {
    this.#process = process;
    this.#lines = new LineReader(process);
  }

  *ask(prompt: string): Task<string> {
    const process = this.#process;
    yield* process.print(prompt);
    const isTerminal = process.streams[0]?.terminal !== undefined;
    if (!isTerminal) yield* process.warn(NO_TERMINAL);
    const answer = isTerminal ? yield* readHidden(process) : ((yield* this.#lines.next()) ?? '');
    if (!isTerminal) yield* process.warn(NO_TERMINAL);
    yield* process.print('\n');
    return answer;
  }
}

/** Prompts for a new password and its confirmation. See etcdctl/ctlv3/command/user_command.go. */
export function* askNewPassword(process: Process, name: string): Task<string | Failure> {
  const prompt = new PasswordPrompt(process);
  const first = yield* prompt.ask(`Password of ${name}: `);
  if (first === '') return refusal('empty password');
  const second = yield* prompt.ask(`Type password of ${name} again for confirmation: `);
  return first === second ? first : refusal('given passwords are different');
}

function refusal(message: string): Failure {
  return new Failure(message, EXIT.badArgs);
}
