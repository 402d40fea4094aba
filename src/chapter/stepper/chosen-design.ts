/*
 * Gives “Prove your design” the lab of the design that the reader chose. This has to run before the
 * stepper starts, so its script comes earlier in the page.
 */
import { readProgress } from '../../progress/passed-steps.ts';
import { readAnswers } from '../../questions/answers.ts';
import { optionText } from '../../questions/options.ts';

const QUESTION = 'choice-any-two-hosts';

/** A design's title is the text of its option in the quiz. */
type Design = readonly [lab: string, title: string];

export function followDesign(): void {
  const name = document.querySelector<HTMLElement>('[data-designs]');
  const page = name?.closest<HTMLElement>('[data-lab-choice]');
  if (!name || !page) return;
  const designs = JSON.parse(name.dataset['designs']!) as Design[];
  const right = designs[0]!;
  const choose = (answer: Design | undefined, design = answer ?? right): void => {
    [page.dataset['labChoice'], name.textContent] = design;
    page.querySelector('[data-whose-design]')!.textContent = design === answer ? 'your' : 'this';
  };
  const answered = (text?: string): Design | undefined =>
    designs.find(([, title]) => title === text);
  // A link names its lab. Without one, a reader who has proved the right design stays finished.
  const asked = new URLSearchParams(location.search).get('lab');
  const isProved = readProgress(right[0]).length > 0;
  choose(
    answered(readAnswers(QUESTION).at(-1)),
    designs.find(([lab]) => lab === asked) ?? (isProved ? right : undefined),
  );
  document.addEventListener('submit', ({ target }) => {
    const option = (target as Element).querySelector<HTMLInputElement>('input:checked');
    if (option?.name === QUESTION) choose(answered(optionText(option)));
  });
}
