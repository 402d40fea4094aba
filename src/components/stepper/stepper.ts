/*
 * Moves between a stepper's pages. This works without the lab, which may still be loading or, on a
 * phone, may never open. The URL records the current page, and moving to a page that needs a
 * different cluster reloads the document.
 */
import { onProgress, readProgress } from '../../lab/browser-storage/progress.ts';
import {
  labIdFromUrl,
  urlOf,
  labOf,
  onPageShown,
  pages,
  root,
  shownPage,
  stepOf,
} from './pages.ts';

/**
 * Matches step links and shared-lab links. They open a separate lab, so the fragment has to stay in
 * the URL for a reload to return to that lab.
 */
const LAB_HASH = /^#(step-|lab=)/;

let openedLab: string | undefined;

/** Call this before the lab opens, because it decides which lab to open. */
export function startStepper(): void {
  if (root === null) return;
  const first = findAddressedPage() ?? findPageToResume();
  history.replaceState(history.state, '', urlOf(first, location.hash || undefined));
  openedLab = labIdFromUrl();
  markProgress();
  show(first);
  root.addEventListener('click', handleClick);
  onProgress(markProgress);
  addEventListener('hashchange', () => {
    const page = findAddressedPage();
    if (page === undefined || page === shownPage()) return;
    if (isInOpenedLab(page)) return show(page, true);
    history.replaceState(null, '', urlOf(page, location.hash));
    location.reload();
  });
}

export function goToPage(page: HTMLElement | undefined): void {
  if (page === undefined) return;
  if (!isInOpenedLab(page)) return location.assign(urlOf(page));
  if (!LAB_HASH.test(location.hash)) history.pushState(history.state, '', urlOf(page));
  show(page, true);
}

export function revealPage(page: HTMLElement): void {
  page.toggleAttribute('data-revealed', true);
}

function isInOpenedLab(page: HTMLElement): boolean {
  return (labOf(page) ?? openedLab) === openedLab;
}

function findAddressedPage(): HTMLElement | undefined {
  const target = document.getElementById(location.hash.slice(1));
  return pages.find((page) => page.contains(target));
}

function findPageToResume(): HTMLElement {
  const isLabInUrl = new URLSearchParams(location.search).has('lab') || location.hash.includes('=');
  const candidates = isLabInUrl ? pages.filter((page) => labOf(page) === labIdFromUrl()) : pages;
  return candidates[candidates.findLastIndex(isDone) + 1] ?? candidates.at(-1)!;
}

function isDone(page: HTMLElement): boolean {
  const [lab, step] = [labOf(page), stepOf(page)];
  return lab !== undefined && step !== undefined && readProgress(lab).includes(step);
}

function handleClick(event: MouseEvent): void {
  const target = event.target as Element;
  const at = pages.indexOf(shownPage());
  const mark = target.closest<HTMLElement>('.q-stepper-progress a');
  if (mark) {
    event.preventDefault();
    goToPage(pages[marks().indexOf(mark)]);
  } else if (target.closest('[data-go="back"]')) goToPage(pages[at - 1]);
  else if (target.closest('[data-go="next"]')) goToPage(pages[at + 1]);
  else if (target.closest('.q-reveal button')) {
    revealPage(shownPage());
    shownPage().querySelector<HTMLElement>('.q-why')!.focus();
  }
}

function marks(): HTMLElement[] {
  return [...root!.querySelectorAll<HTMLElement>('.q-stepper-progress a')];
}

function markProgress(): void {
  // A page without a checklist is done once the reader has got past it.
  const reached = Math.max(pages.indexOf(shownPage()), pages.findLastIndex(isDone));
  for (const [at, mark] of marks().entries()) {
    const page = pages[at]!;
    const isRead = stepOf(page) === undefined && at < reached;
    if (!(isRead || isDone(page)) || mark.hasAttribute('data-done')) continue;
    mark.toggleAttribute('data-done', true);
    // A phone shows the static list until the lab is opened.
    for (const task of page.querySelectorAll('.q-checklist-static li')) task.className = 'is-done';
    mark.ariaLabel += ' (done)';
    revealPage(page);
  }
  const page = shownPage();
  root!.toggleAttribute('data-done', stepOf(page) === undefined || isDone(page));
}

function show(page: HTMLElement, takesFocus = false): void {
  const at = pages.indexOf(page);
  const isLast = at === pages.length - 1;
  const part = (selector: string): HTMLElement => root!.querySelector(selector)!;
  for (const one of pages) one.toggleAttribute('data-shown', one === page);
  for (const [index, mark] of marks().entries()) mark.ariaCurrent = index === at ? 'step' : null;
  root!.toggleAttribute('data-started', true);
  document.documentElement.toggleAttribute('data-page-without-lab', labOf(page) === undefined);
  part('[data-go="back"]').hidden = at === 0;
  part('[data-go="next"]').hidden = isLast;
  part('[data-go="chapter"]').hidden = !isLast;
  part('.q-stepper-count').textContent = `${at + 1} of ${pages.length}`;
  markProgress();
  scrollTo({ top: 0, behavior: 'instant' });
  if (takesFocus) {
    const heading = page.querySelector('h2')!;
    heading.tabIndex = -1;
    heading.focus({ preventScroll: true });
  }
  for (const listener of onPageShown) listener();
}
