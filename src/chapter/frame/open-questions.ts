/* The quiz questions that a reader hasn't checked an answer to. */
import { findAnchor, type FrameStep } from './frame.ts';

const OPEN = 'q-choice.quiz:is(:not([data-verdict]), [data-verdict=""])';

/** Only a stepper's step has an element of its own. */
export function findStepPage(step: FrameStep | undefined): Element | null | undefined {
  return findAnchor(step)?.closest('.q-page');
}

/** Undefined for a step without a quiz. */
export function isQuizAnswered(step: FrameStep): boolean | undefined {
  const page = findStepPage(step);
  return page?.querySelector('q-choice.quiz') ? !page.querySelector(OPEN) : undefined;
}

/**
 * Checks the options that are selected, which moving on would discard. Returns true if there were
 * any: the reader then stays, to see the verdict.
 */
export function checkSelectedOptions(within: ParentNode | null | undefined): boolean {
  const selected = [...(within?.querySelectorAll<HTMLInputElement>(`${OPEN} :checked`) ?? [])];
  for (const { form } of selected) form!.requestSubmit();
  const first = selected[0]?.closest('q-choice');
  // `scrollIntoView` would also scroll the page around an embedded chapter.
  if (first) scrollBy({ top: first.getBoundingClientRect().bottom - innerHeight * 0.75 });
  return selected.length > 0;
}
