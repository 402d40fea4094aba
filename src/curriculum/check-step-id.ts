import type { LessonText } from '../../labs/lessons/kit/definition/steps.ts';

/** Returns an error message if none of a page's labs has the step that a `<Step>` tag marks. */
export function checkStepId(id: string, labs: readonly LessonText[]): string | undefined {
  const ids = labs.flatMap(({ steps }) => steps.map((step) => step.id));
  if (ids.includes(id)) return undefined;
  const steps = ids.length > 0 ? `The steps are ${ids.join(', ')}.` : 'It has no steps.';
  return `<Step id="${id}" /> marks a step that the page's lab doesn't have. ${steps}`;
}
