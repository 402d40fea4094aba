import { charge, LimitError } from '../../cluster/kernel/index.ts';

/** With counted repeats written out. Units: characters, and syntax nodes */
const PATTERN_SIZE_MAX = 100_000;

/** For all the matches in one line or string. Units: backtracker steps */
const STEPS_MAX = 10_000_000;

/** What one step costs the command. Units: work */
export const STEP_WORK = 1 / 32;

export function limitPatternSize(size: number): void {
  if (size <= PATTERN_SIZE_MAX) return;
  throw new LimitError('regular expression too big', PATTERN_SIZE_MAX, 'elements');
}

/** The work done on one text. Counting instead of timing keeps replays exact. */
export class StepBudget {
  spent = 0;
  searches = 0;

  spend(steps: number): void {
    this.spent += steps;
    charge(steps * STEP_WORK);
    if (this.spent <= STEPS_MAX) return;
    throw new LimitError('regular expression too complex for this input', STEPS_MAX, 'steps');
  }
}
