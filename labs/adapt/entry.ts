import type { Call } from './calls.ts';

/** A command of the runbook, with what the text around it says. */
export interface Entry {
  readonly line: number;
  /** As written, without its prompt. */
  readonly text: string;
  /** The lines of its code block and of the heading above, which identify them. */
  readonly blockLine: number;
  readonly headingLine: number;
  /** The comments above it, the text above its block, and then the headings, nearest first. */
  readonly context: readonly string[];
  /** The host name in its prompt, which may be the team's own. */
  readonly promptHost: string | undefined;
  /** The first host of its block's `on=`. */
  readonly fixedHost: string | undefined;
  /** True in a block that the author marked, as with `fails`, and so wrote for the lab. */
  readonly isMarked: boolean;
}

/** An entry whose values are filled in. Each stage of the adapter adds its decision. */
export interface PlannedCommand extends Entry {
  readonly filled: string;
  readonly calls: readonly Call[];
  /** The earlier commands whose variables, files or working directory it uses. */
  readonly uses: PlannedCommand[];
  /** The `ssh` or `kubectl exec` command in whose shell it's typed. */
  shell?: PlannedCommand;
  /** For such a command: whether the runbook leaves its shell again. */
  isClosed?: boolean;
  manual?: string;
  /** Where it takes effect, and the terminal for it if that isn't the default. */
  host?: string;
  on?: string;
  /** Every host that `on` stands for. */
  hosts?: readonly string[];
  waitSeconds?: number;
}

/** A command for the frontmatter's `setup`. */
export interface Preparation {
  readonly line: number;
  readonly subject: string;
  readonly reason: string;
  readonly commands: readonly string[];
}

const SUBJECT_LENGTH_MAX = 70;

export function shorten(text: string): string {
  const start = text.trim().split('\n')[0]!.slice(0, SUBJECT_LENGTH_MAX);
  return start === text.trim() ? start : `${start.replace(/[ \\]+$/, '')}…`;
}
