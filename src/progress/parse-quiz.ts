import type { QuizQuestion } from './outline.ts';

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"' };

/**
 * Finds the quiz questions in a rendered page, as Choice.astro writes them. The source wouldn't do,
 * because a quiz's questions can be any JavaScript expression.
 */
export function parseQuiz(html: string): QuizQuestion[] {
  const quizzes = html.match(/<q-quiz\b.*?<\/q-quiz>/gs)?.join('') ?? '';
  return parseChoices(quizzes);
}

/** Finds every question in rendered HTML, including predictions. */
export function parseChoices(html: string): QuizQuestion[] {
  return (html.match(/<q-choice\b.*?<\/fieldset>/gs) ?? []).map((choice) => ({
    name: findAttribute(choice, 'name')!,
    options: choice.match(/<label\b.*?<\/label>/gs)!.map(parseOption),
    right: Number(findAttribute(choice, 'data-right')),
  }));
}

/** Must agree with `optionText`, which reads the same markup in the browser. */
function parseOption(label: string): string {
  const text = label.replace(/<(?:"[^"]*"|[^">])*>/g, '');
  return findAttribute(label, 'data-stored') ?? decodeEntities(text).trim();
}

function findAttribute(html: string, name: string): string | undefined {
  const value = new RegExp(` ${name}="([^"]*)"`).exec(html)?.[1];
  return value === undefined ? undefined : decodeEntities(value);
}

function decodeEntities(text: string): string {
  return text.replace(/&(?:#(\d+)|(\w+));/g, (whole, code?: string, name = '') =>
    code === undefined ? (ENTITIES[name] ?? whole) : String.fromCodePoint(Number(code)),
  );
}
