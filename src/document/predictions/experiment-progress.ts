import type { CommandExit } from '../activity.ts';

const WAIT = /^kubectl (-n \S+ )?(wait|rollout status) /;

/**
 * Tracks a reader who types an experiment's commands by hand. It doesn't matter how the commands
 * are split into lines, or whether the reader waits between them.
 */
export class ExperimentProgress {
  readonly #remaining: string[];

  /** `actions` are command lines, or descriptions of faults. */
  constructor(actions: readonly string[]) {
    const commands = actions.flatMap(splitCommands);
    // Waits are optional, since the reader can watch the diagram instead. A final wait is still
    // required, because it shows the result.
    this.#remaining = commands.filter(
      (command, at) => at === commands.length - 1 || !WAIT.test(command),
    );
  }

  /**
   * Returns true if `action` completes the experiment, and again if the last command is repeated.
   */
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
export function isExpectedOutcome(
  { code, output }: CommandExit,
  fails: string | undefined,
): boolean {
  return fails === undefined ? code === 0 : output.includes(fails);
}

/** The commands of a line, apart from `sleep`. */
export function splitCommands(line: string): string[] {
  return line
    .split(/;|&&|\n/)
    .map((command) => command.replace(/['"]/g, '').replace(/\s+/g, ' ').trim())
    .filter((command) => command !== '' && !command.startsWith('sleep '));
}
