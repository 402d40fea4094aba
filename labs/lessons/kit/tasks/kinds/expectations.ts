import type { Expectation } from '../../definition/expectation.ts';
import { miss, waiting, type StateCheck } from '../check.ts';

/** @param isWait whether the task takes time, so that the page offers to skip ahead */
export function expecting(expectation: Expectation, isWait: boolean): StateCheck {
  const unmet = isWait ? waiting(expectation.otherwise) : miss(expectation.otherwise);
  return {
    judge: (view, { before }) => (view.meets?.(expectation, before.atUs) ? 'done' : unmet),
    // It doesn't say what has to be down for it to be met, so no outage counts as a mistake.
    breaks: /./,
  };
}
