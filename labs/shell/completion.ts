import type { Task } from '../cluster/kernel/index.ts';
import type { Machine } from '../cluster/machine/machine.ts';

/**
 * Words that the program itself has to find: a command line to run, and how its output is read.
 * What it says on standard error is not shown.
 */
export interface Question {
  readonly line: string;
  read(output: string): readonly string[];
}

/**
 * What a program offers for the word being typed.
 *
 * Shape:   `words` are the words before and at the cursor, the command's name first and the
 *          unfinished word last; the answer holds whole words, and those that do not fit are left
 *          out by the shell
 */
export type Completion = (
  words: readonly string[],
  machine: Machine,
) => readonly string[] | Question;

/** A completion, or a way to load it on the first Tab. */
export type CompletionSource = Completion | { load(): Task<Completion> };
