import { isBefore } from '../../lab/session/page/step-markers.ts';

/**
 * Finds the Run and Fault elements that make up a prediction's experiment, if it has one.
 *
 * The experiment extends to the next `<Run reveals>`. Without one, it's the first group of adjacent
 * elements in the same section. If several predictions come in a row, only the last one's
 * experiment extends to `<Run reveals>`.
 */
export function findExperiment(prediction: Element): HTMLElement[] {
  const following = [...document.querySelectorAll<HTMLElement>('q-run, q-choice, main h2')].filter(
    (element) => isBefore(prediction, element) && !prediction.contains(element),
  );
  const nextQuestion = following.findIndex((element) => element.matches('q-choice'));
  const candidates = nextQuestion === -1 ? following : following.slice(0, nextQuestion);
  const marked = candidates.findIndex((element) => element.hasAttribute('data-reveals'));
  if (marked !== -1) return candidates.slice(0, marked + 1).filter((one) => one.matches('q-run'));
  const group: HTMLElement[] = [];
  const first = following.find((one) => !one.matches('q-choice'));
  let next: Element | null | undefined = first && blockOf(first);
  // Skip `<script>` elements, because one follows the first Run on each page.
  for (; next?.matches('q-run, .try, script'); next = next.nextElementSibling) {
    if (next.matches('q-run')) group.push(next as HTMLElement);
    else group.push(...next.querySelectorAll<HTMLElement>('q-run'));
  }
  return group;
}

/**
 * The block that contains a Run element: the enclosing Try if there is one, or else the Run itself.
 */
export function blockOf(run: Element): Element {
  return run.closest('.try') ?? run;
}
