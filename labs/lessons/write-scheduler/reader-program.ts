/* The reader's own program, in the labs where they write one. */
import { matches } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export function isRunning({ running }: LabView, program: RegExp): boolean {
  return running?.().some((one) => matches(one, program)) === true;
}

/**
 * A command line that copies a solution over the reader's program, unless they've edited it. A link
 * to a later step then finds the earlier parts written. `touch` keeps the copy from looking edited.
 */
export function fillIn(program: string, solution: string): string {
  const source = `solutions/${solution}`;
  return `[ ${program} -nt ${source} ] || { cp ${source} ${program}; touch solutions/*; }`;
}
