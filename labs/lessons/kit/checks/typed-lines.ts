/*
 * Queries on the typed line, for teams' labs. They miss aliases, loops and scripts, which those in
 * programs.ts see.
 */
import type { CommandRecord, LabView } from '../definition/lesson.ts';

/** The exit code after Ctrl-C, which is the normal way to end a watch. */
const INTERRUPTED = 130;
const WATCH = /kubectl\b.*\s(-w|--watch)\b/;

/** Whether a command matches `line` and either succeeded or was a watch stopped with Ctrl-C. */
export function succeeded({ code, line: typed }: CommandRecord, line: RegExp): boolean {
  const isDone = code === 0 || (code === INTERRUPTED && WATCH.test(typed));
  return isDone && line.test(typed);
}

/** Whether any command that matches `line` has succeeded. */
export function hasRun(view: Pick<LabView, 'commands'> & Partial<LabView>, line: RegExp): boolean {
  return view.commands.some((command) => succeeded(command, line));
}
