/* Fills the progress page's tables, which are built empty, from the browser's storage. */
import { listKeys } from '../../storage/stored.ts';
import { load } from '../../ui/loading/report.ts';
import { readResults } from '../incident-results.ts';
import { isStarted, readChapterStatus, type ChapterStatus } from '../chapter-status.ts';
import type { ChapterOutline } from '../outline.ts';
import { listStartedLabs } from '../passed-steps.ts';
import { describeResults, isComplete, type ProgressCount } from '../status.ts';

export const base = import.meta.env.BASE_URL.replace(/\/$/, '');

const chapterRows = [...document.querySelectorAll<HTMLElement>('[data-chapter]')];
const incidentRows = [...document.querySelectorAll<HTMLElement>('[data-incident-row]')];

export const chapters = chapterRows.map(
  ({ dataset }) => JSON.parse(dataset['chapter']!) as ChapterOutline,
);

export function field(name: string, within: ParentNode = document): HTMLElement {
  return within.querySelector(`[data-field=${name}]`)!;
}

export function showProgress(): void {
  const statuses = chapters.map((chapter) => readChapterStatus(chapter, base));
  statuses.forEach((status, at) => showChapter(chapterRows[at]!, status));
  const resolved = incidentRows.map(showIncident);
  const turns = statuses.map(({ yourTurn }) => yourTurn).filter(({ total }) => total > 0);
  showTotal('all-labs', statuses.flatMap(({ labs }) => labs).map(isComplete));
  showTotal('all-turns', turns.map(isComplete));
  showTotal(
    'all-answers',
    statuses.flatMap(({ quiz }) =>
      Array.from({ length: quiz.questions }, (_, at) => at < quiz.correct),
    ),
  );
  showTotal('all-incidents', resolved);

  const hasPracticed = listKeys().some((key) => /^quorate:(?:checkpoint|diagnosis):/.test(key));
  const hasStarted = statuses.some(isStarted) || listStartedLabs().length > 0;
  field('empty').hidden = hasStarted || resolved.includes(true) || hasPracticed;
  void showOtherLabs();
  field('date').textContent = new Date().toLocaleDateString('en-GB', { dateStyle: 'long' });
}

/** Most readers have none, so their code loads on demand. */
async function showOtherLabs(): Promise<void> {
  const table = field('other-labs');
  table.hidden = !listStartedLabs().some((id) => /^(?:rehearse|markdown)\//.test(id));
  if (table.hidden) return;

  const otherLabs = await load('The list of your other labs', import('./other-labs.ts'));
  await otherLabs?.fillOtherLabs(table);
}

function showChapter(row: HTMLElement, { labs, yourTurn, quiz }: ChapterStatus): void {
  labs.forEach((lab, at) => showCount(field(`lab-${at}`, row), lab));
  if (yourTurn.total > 0) {
    show(
      field('turn', row),
      isComplete(yourTurn) ? 'Done' : yourTurn.added ? 'New' : 'To do',
      yourTurn,
    );
  }
  if (quiz.questions === 0) return;
  const scores = { first: quiz.correctFirstTry, now: quiz.correct };
  for (const [name, done] of Object.entries(scores)) {
    const count = { done, total: quiz.questions };
    // Show an unanswered quiz as "To do" rather than as a score of zero.
    if (quiz.answered === 0) show(field(name, row), 'To do', count);
    else showCount(field(name, row), count);
  }
}

function showIncident(row: HTMLElement): boolean {
  const results = readResults(row.dataset['incidentRow']!);
  const total = Number(row.dataset['causes']);
  const causes = new Set(results.map(({ cause }) => cause).filter((n) => n >= 1 && n <= total));
  showCount(field('causes', row), { done: causes.size, total });
  const isResolved = results.length > 0;
  show(field('result', row), describeResults(results) || 'To do', { done: +isResolved, total: 1 });
  return isResolved;
}

function showTotal(name: string, items: readonly boolean[]): void {
  const done = items.filter(Boolean).length;
  field(name).textContent = `${done} of ${items.length}`;
  field(name).style.setProperty('--share', `${(100 * done) / (items.length || 1)}%`);
}

function showCount(place: HTMLElement, count: ProgressCount): void {
  const added = count.added ? `, ${count.added} new` : '';
  show(place, `${count.done} of ${count.total}${added}`, count);
}

function show(place: HTMLElement, text: string, count: ProgressCount): void {
  place.textContent = text;
  place.dataset['state'] = isComplete(count) ? 'done' : count.done > 0 ? 'started' : '';
}
