import { isBefore } from '../../lab/chapter/step-markers.ts';

/**
 * The Run and Fault elements that answer a prediction: everything up to a `<Run reveals>`, or else
 * the first group of adjacent ones in the same section. Of several predictions in a row, only the
 * last extends to `reveals`. Empty if there is nothing to run.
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
  // The first Run of a page is followed by its script.
  for (; next?.matches('q-run, .try, script'); next = next.nextElementSibling) {
    if (next.matches('q-run')) group.push(next as HTMLElement);
    else group.push(...next.querySelectorAll<HTMLElement>('q-run'));
  }
  return group;
}

/** What a command occupies in the text: itself, or the Try that it's folded into. */
export function blockOf(run: Element): Element {
  return run.closest('.try') ?? run;
}
