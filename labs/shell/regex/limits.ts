import { charge, LimitError } from '../../cluster/kernel/index.ts';

/** Maximum pattern size, both in characters and in syntax nodes after expanding counted repeats. */
const PATTERN_SIZE_MAX = 100_000;

/** Maximum backtracker steps for all the matches in one line or string. */
const STEPS_MAX = 10_000_000;
/** Extra steps allowed per character, so that a simple pattern can scan a very long line. */
const STEPS_PER_CHARACTER = 32;

/** Limits the backtracker's memory. On a long line, the step budget alone would allow too much. */
const SAVED_STATES_MAX = 10_000_000;

const TOO_COMPLEX = 'regular expression too complex';

/** The cost of one step in work units. */
export const STEP_WORK = 1 / 32;

export function limitPatternSize(size: number): void {
  if (size <= PATTERN_SIZE_MAX) return;
  throw new LimitError('regular expression too big', PATTERN_SIZE_MAX, 'elements');
}

export function limitSavedStates(count: number): void {
  if (count > SAVED_STATES_MAX) throw new LimitError(TOO_COMPLEX, SAVED_STATES_MAX, 'saved states');
}

/** Limits the steps spent on one text. Counting steps instead of time keeps replays exact. */
export class StepBudget {
  spent = 0;
  searches = 0;
  readonly #max: number;

  constructor(textLength: number) {
    this.#max = STEPS_MAX + textLength * STEPS_PER_CHARACTER;
  }

  spend(steps: number): void {
    this.spent += steps;
    charge(steps * STEP_WORK);
    if (this.spent <= this.#max) return;
    throw new LimitError(TOO_COMPLEX, STEPS_MAX, `steps plus ${STEPS_PER_CHARACTER} per character`);
  }
}
