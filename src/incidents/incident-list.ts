/* The incident list page: its filters, the reader's results, and the "Page me" button. */
import { readResults } from '../progress/incident-results.ts';
import { onProgress, readProgress } from '../progress/passed-steps.ts';
import { showDebriefLinks } from './debrief-links.ts';

const list = document.querySelector<HTMLElement>('[data-incident-list]')!;
const filters = list.querySelector('form')!;
const pageMe = list.querySelector<HTMLButtonElement>('[data-page-me]')!;
const rows = [...list.querySelectorAll('li')];

const causesOf = (row: HTMLElement): number => Number(row.dataset['causes']);

function resolvedOf(row: HTMLElement): number {
  // A Markdown incident is a lab with one step.
  if ('markdownIncident' in row.dataset)
    return Math.min(1, readProgress(row.dataset['id']!).length);
  const causes = readResults(row.dataset['id']!).map(({ cause }) => cause);
  return new Set(causes.filter((cause) => cause >= 1 && cause <= causesOf(row))).size;
}

function showResults(): void {
  for (const row of rows) {
    const resolved = resolvedOf(row);
    if (resolved === 0) continue;
    row.querySelector('[data-count]')!.textContent = `${resolved} of ${causesOf(row)} resolved`;
    row.querySelectorAll('i').forEach((mark, at) => mark.classList.toggle('done', at < resolved));
    showDebriefLinks(
      row.querySelector('.q-debrief-links')!,
      readResults(row.dataset['id']!),
      (attempt) => `${row.querySelector('a')!.pathname}?attempt=${encodeURIComponent(attempt)}`,
    );
  }
  const sum = (count: typeof causesOf): number => rows.reduce((all, row) => all + count(row), 0);
  if (sum(resolvedOf) === 0) return;
  list.querySelector('[data-total]')!.textContent =
    `You’ve resolved ${sum(resolvedOf)} of ${sum(causesOf)} causes`;
}

function applyFilters(): void {
  const wanted = [...new FormData(filters).values()].filter((value) => value !== '') as string[];
  for (const row of rows) {
    row.hidden = !wanted.every((tag) => row.dataset['tags']!.split(',').includes(tag));
  }
  for (const group of list.querySelectorAll('section')) {
    group.hidden = group.querySelector('li:not([hidden])') === null;
  }
  const count = rows.filter(({ hidden }) => !hidden).length;
  const status = count === 0 ? 'No incidents match' : `${count} of ${rows.length} incidents`;
  filters.querySelector('[role=status]')!.textContent = wanted.length === 0 ? '' : status;
  pageMe.disabled = count === 0;
}

/**
 * Opens a random incident that matches the filters. It prefers one that the reader has never
 * resolved, then one that still has an unresolved cause.
 */
function openRandomIncident(): void {
  const shown = rows.filter(({ hidden }) => !hidden);
  const pool = [
    shown.filter((row) => resolvedOf(row) === 0),
    shown.filter((row) => resolvedOf(row) < causesOf(row)),
    shown,
  ].find(({ length }) => length > 0);
  pool?.[Math.floor(Math.random() * pool.length)]?.querySelector('a')?.click();
}

pageMe.addEventListener('click', openRandomIncident);
filters.addEventListener('change', applyFilters);
// The browser restores the form after Back without a change event.
addEventListener('pageshow', applyFilters);
onProgress(showResults);
applyFilters();
showResults();
