import { parseWait } from '../../../../topology/action.ts';
import { solutionOf } from '../../checklists/steps.ts';
import type { Expectation } from '../../definition/expectation.ts';
import type { ChecklistTask } from '../../definition/steps.ts';
import { miss, waiting, type StateCheck } from '../check.ts';

/** An expectation doesn't say what its task changes, so this goes by the task's other fields. */
export function expecting(expectation: Expectation, task: ChecklistTask): StateCheck {
  const { otherwise } = expectation;
  const unmet = task.waitSeconds === undefined ? miss(otherwise) : waiting(otherwise);
  const onlyWaits = solutionOf(task).every((action) => parseWait(action) !== undefined);
  return {
    judge: (view, { before }) => (view.meets?.(expectation, before.atUs) ? 'done' : unmet),
    // Anything may have to be down for it to be met, so no outage counts as a mistake.
    breaks: /./,
    // A task that acts may repair what the step started with, or what an earlier task broke.
    ...(!onlyWaits && { topic: '*' }),
  };
}
