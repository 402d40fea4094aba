/* Reads a rendered page's quiz questions and predictions, while the site is built. */
import { parse, type HTMLElement } from 'node-html-parser';
import { isFromTeam } from '../../curriculum/chapters.ts';
import { parseChoices } from '../../progress/parse-quiz.ts';
import type { Question } from '../question.ts';

export function parseQuestions(slug: string, html: string): Question[] {
  // Answers are stored under `location.pathname`, which is percent-encoded.
  const page = encodeURI(`/${slug}/`);
  return [...html.matchAll(/<q-choice\b.*?<\/q-choice>/gs)].map(({ 0: source, index }) => {
    const { name, options, right } = parseChoices(source)[0]!;
    const choice = parse(source).querySelector('q-choice')!;
    const above = [...html.slice(0, index).matchAll(/<h2\b[^>]*? id="([^"]+)"/g)].at(-1)?.[1];
    const heading = choice.getAttribute('data-taught-at') ?? above;
    const reasons = choice.querySelectorAll('.why').map(textOf);
    reasons[right] ||= choice.querySelectorAll('details > p:not(.answer)').map(textOf).join(' ');
    const order = choice.getAttribute('data-order')?.split(' ').map(Number);
    return {
      key: page + name,
      step: heading === undefined ? `/${slug}/` : `/${slug}/#${heading}`,
      context: choice.getAttribute('data-context'),
      ask: textOf(choice.querySelector('legend > span:last-child')!),
      options: choice
        .querySelectorAll('fieldset label')
        .map((label, at) => ({ text: textOf(label), why: reasons[at]! })),
      right,
      order: isFromTeam(slug) ? [...options.keys()] : order,
      stored: { page, name, options, isPrediction: choice.classList.contains('predict') },
    };
  });
}

function textOf({ innerHTML }: HTMLElement): string {
  return parse(innerHTML.replace(/<\/?code\b[^>]*>/g, '`')).text.trim();
}
