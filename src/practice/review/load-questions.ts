import { checkpointQuestions } from '../pool.ts';
import { fetchFromSite } from '../../progress/course.ts';
import type { Question } from '../question.ts';

/** Every question on the site. The chapters' are in /review/: see QuestionBank.astro. */
export async function loadQuestions(): Promise<Question[]> {
  const here = [...document.querySelectorAll('script[data-questions]')];
  const lists = here.length > 0 ? here.map(({ textContent }) => textContent) : await fetchLists();
  return [...lists.flatMap((json) => JSON.parse(json) as Question[]), ...checkpointQuestions];
}

/** Parsing the whole page would block a phone. The JSON has no `<`. */
async function fetchLists(): Promise<string[]> {
  const html = await (await fetchFromSite('/review/')).text();
  return [...html.matchAll(/ data-questions[^>]*>([^<]*)/g)].map(([, json]) => json!);
}
