import type { Outcome } from '../../lab/chapter/activity.ts';

const WAIT = /^kubectl (-n \S+ )?(wait|rollout status) /;

/** Follows a reader who types an experiment by hand, in any split into lines and with any waits. */
export class ExperimentProgress {
  readonly #remaining: string[];

  /** `actions` are command lines, or descriptions of faults. */
  constructor(actions: readonly string[]) {
    const commands = actions.flatMap(splitCommands);
    // A reader can watch the diagram instead. A final wait shows the result, so it stays.
    this.#remaining = commands.filter(
      (command, at) => at === commands.length - 1 || !WAIT.test(command),
    );
  }

  /** Returns true if `action` ends the experiment. Its last command can be tried again. */
  add(action: string): boolean {
    for (const command of splitCommands(action)) {
      if (command !== this.#remaining[0]) continue;
      if (this.#remaining.length === 1) return true;
      this.#remaining.shift();
    }
    return false;
  }
}

/** Whether a command succeeded, or printed the error that its Run declares in `fails`. */
export function isExpectedOutcome({ code, output }: Outcome, fails: string | undefined): boolean {
  return fails === undefined ? code === 0 : output.includes(fails);
}

/** The commands of a line, apart from `sleep`. */
export function splitCommands(line: string): string[] {
  return line
    .split(/;|&&|\n/)
    .map((command) => command.replace(/['"]/g, '').replace(/\s+/g, ' ').trim())
    .filter((command) => command !== '' && !command.startsWith('sleep '));
}
