import type { Task } from '../cluster/kernel/index.ts';
import type { Machine } from '../cluster/machine/machine.ts';

/**
 * Completions that come from running a command: the command line, and a parser for its output. Its
 * stderr is discarded.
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

/** A completion, or a way to load it on the first Tab. */
export type CompletionSource = Completion | { load(): Task<Completion> };
