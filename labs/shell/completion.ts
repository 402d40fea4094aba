import type { Task } from '../cluster/kernel/index.ts';
import type { Machine } from '../cluster/machine/machine.ts';

/**
 * Gets completions by running a command. The shell runs `line`, discards its stderr, and passes its
 * stdout to `read`.
 */
export interface CompletionQuery {
  readonly line: string;
  read(output: string): readonly string[];
}

/**
 * Returns a program's Tab completions as whole words. The shell filters them by prefix.
 * @param words The words up to the cursor, from the command name to the unfinished word.
 */
export type Completion = (
  words: readonly string[],
  machine: Machine,
) => readonly string[] | CompletionQuery;

/** A completion function, or a loader that fetches one when Tab is first pressed. */
export type CompletionSource = Completion | { load(): Task<Completion> };
