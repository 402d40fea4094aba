/* Reads the questions of a rendered page, as Choice.astro writes them. */
import { HTMLElement, type Node } from 'node-html-parser';
import { parseHtml } from '../../ui/edit-html.ts';
import type { PageQuestion } from './page-question.ts';

export function parseHtmlQuestions(html: string): PageQuestion[] {
  if (!html.includes('<q-choice')) return [];
  const questions: PageQuestion[] = [];
  let heading: string | undefined;
  for (const element of parseHtml(html).querySelectorAll('h2[id], q-choice')) {
    if (element.tagName === 'H2') heading = element.id;
    else questions.push(toQuestion(element, heading));
  }
  return questions;
}

function toQuestion(choice: HTMLElement, heading: string | undefined): PageQuestion {
  const labels = choice.querySelector('fieldset')!.querySelectorAll('label');
  const right = Number(choice.getAttribute('data-right'));
  const reasons = choice.querySelectorAll('.why').map(textOf);
  reasons[right] ||= choice.querySelectorAll('details > p:not(.answer)').map(textOf).join(' ');
  return {
    stored: {
      name: choice.querySelector('input')!.getAttribute('name')!,
      options: labels.map(storedTextOf),
      right,
    },
    isPrediction: choice.classList.contains('predict'),
    heading: choice.getAttribute('data-taught-at') ?? heading,
    context: choice.getAttribute('data-context'),
    ask: textOf(choice.querySelector('legend > span:last-child')!),
    options: labels.map((label, at) => ({ text: textOf(label), why: reasons[at]! })),
    order: choice.getAttribute('data-order')?.split(' ').map(Number),
  };
}

/** Must agree with `optionText`, which reads the same markup in the browser. */
function storedTextOf(label: HTMLElement): string {
  return label.querySelector('input')!.getAttribute('data-stored') ?? label.text.trim();
}

function textOf(element: HTMLElement): string {
  return withBackticks(element).trim();
}

function withBackticks(node: Node): string {
  if (!(node instanceof HTMLElement) || node.rawTagName === 'br') return node.text;
  const text = node.childNodes.map(withBackticks).join('');
  return node.rawTagName === 'code' ? `\`${text}\`` : text;
}
