/* Gives “Prove your design” the lab of the design that the reader chooses, and names it. */
import { choosePageLab } from '../../lab/session/opening/choose-opening.ts';
import { readAnswers } from '../../questions/answers.ts';
import { quizVerdict } from '../../questions/options.ts';
import { frame } from '../frame/frame.ts';
import { outlines, pages } from './pages.ts';

export function followDesign(): void {
  const at = outlines.findIndex(({ designs }) => designs);
  const [outline, page] = [outlines[at], pages[at]!];
  if (outline === undefined) return;
  const { answers, question } = outline.designs!;
  // A presentation moves the page's elements elsewhere.
  const design = page.querySelector('[data-designs]')!;
  const whose = page.querySelector('[data-whose-design]')!;
  const draw = (): void => {
    const title = answers[frame.steps[at]!.lab!]!;
    const isChosen = title === readAnswers(question).at(-1);
    design.textContent = title;
    whose.textContent = isChosen ? 'your' : 'this';
  };
  draw();
  withholdVerdict(question, at);
  document.addEventListener('submit', ({ target }) => {
    if ((target as HTMLFormElement).elements.namedItem(question) === null) return;
    frame.setLab(at, choosePageLab(outline, location.pathname));
    draw();
  });
}

/** The step at `proof` tests the answer, so the quiz only grades it after that. */
function withholdVerdict(question: string, proof: number): void {
  const choice = document.querySelector(`[name="${question}"]`)!.closest<HTMLElement>('q-choice')!;
  const verdict = choice.querySelector('.verdict')!;
  const score = choice.closest('q-quiz')!.querySelector<HTMLElement>('.score')!;
  choice.querySelector('button')!.textContent = 'Choose this design';
  const draw = (): void => {
    const isProven = frame.isRevealed(proof);
    score.hidden = !isProven;
    const chosen = choice.querySelector<HTMLInputElement>(':checked');
    if (chosen === null || verdict.textContent === '') return;
    const { html, kind } = isProven
      ? quizVerdict(choice, Number(chosen.value))
      : { html: 'The next step builds this design, so that you can test it.', kind: '' };
    if (choice.dataset['verdict'] !== kind) verdict.innerHTML = html;
    choice.dataset['verdict'] = kind;
  };
  draw();
  choice.addEventListener('q-answered', draw);
  frame.onChange.add(draw);
}
