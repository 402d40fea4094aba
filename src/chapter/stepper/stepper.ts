/*
 * Makes a stepper's pages the steps of the frame. The URL records the current page, and moving to a
 * page that needs a different cluster reloads the document, unless next-cluster.ts has booted that
 * cluster, or the chapter is being presented.
 */
import { withoutArticle } from '../../curriculum/article-path.ts';
import { carryInput } from '../../lab/first-frame/carry-input.ts';
import { choosePageLab } from '../../lab/session/opening/choose-opening.ts';
import { namesRun, parseFragment } from '../../lab/session/opening/choose-run.ts';
import { decided } from '../../lab/session/opening/page-opening.ts';
import { questionOf } from '../../questions/options.ts';
import { embedding } from '../../ui/embedding.ts';
import { isPresenting } from '../../ui/presenting.ts';
import { isNarrow, isSheetOpen, onSheetClose, whenNarrow } from '../../ui/sheet.ts';
import { findPart } from '../frame/draw-frame.ts';
import { frame, onSelect, selectStep } from '../frame/frame.ts';
import { focusText } from '../frame/shortcuts.ts';
import type { ChapterStep, TextScroll } from '../model/chapter.ts';
import { followDesign } from './chosen-design.ts';
import { fitExplanation } from './fit-explanation.ts';
import { connectStepPrediction } from './step-prediction.ts';
import { labOf, outlines, pages, root, shownPage, stepOf, urlOf } from './pages.ts';
import { countSkipped, drawRepeatNote, skip } from './repeat-notes.ts';
import { labSwitch } from './replace-lab.ts';
import { foldOf } from './task-fold.ts';

/** Leaves the reader's guess in view above the verdict. */
const VERDICT_MARGIN_PX = 40;
const TASK_GAP_PX = 12;

let openedLab: string | undefined;
let openedQuery = '';
let isExplanationUnseen = false;
let hasSeenSheet = false;

export function startStepper(): void {
  if (root === null) return;
  fillChapter();
  followDesign();
  const addressed = findAddressedPage();
  const first = shownPage();
  // A move to another cluster, or from the article, is to try a step rather than to read it.
  const isTurned = readIsTurned() ?? (!addressed || isFromThisChapter());
  history.replaceState({ ...history.state, isTurned }, '', urlOf(first, location.hash));
  // If the URL has a fragment during the load, Tab starts from there and misses the skip links.
  addEventListener('pageshow', recordShownPage, { once: true });
  openedQuery = location.search;
  if (!isTurned) revealLinkedPage(addressed ?? first);
  frame.leaveFor = (at) => leaveFor(pages[at]!);
  frame.onChange.add(drawPages);
  selectStep(frame.at, !addressed && first !== pages[0] ? 'jump' : undefined);
  show();
  onSelect.add(show);
  frame.onExplain.add((at) => {
    // Wait for the checklist, which gets shorter as its step passes.
    if (at === frame.at) requestAnimationFrame(() => at === frame.at && scrollToExplanation());
  });
  root.addEventListener('click', handleClick);
  addEventListener('hashchange', followFragment);
  // Clusters that were switched in place share a document in the history, even after a reload.
  addEventListener('popstate', () => {
    if (readIsTurned() !== undefined && location.search !== openedQuery) location.reload();
  });
  // Closing the sheet makes the browser restore its old scroll position, so scroll a frame later.
  onSheetClose.add(() => {
    hasSeenSheet = true;
    keepPageTurnedInSheet();
    recordSharedPage();
    if (isExplanationUnseen) requestAnimationFrame(scrollToExplanation);
  });
  // The reader may have followed a link before this script had loaded.
  if (addressed && addressed !== first) followFragment();
  if (embedding() !== 'lab' && !isPresenting()) whenNarrow(loadPictures);
}

/** The text works without its pictures, so a failure only gives their room back. */
function loadPictures(): void {
  import('../picture/StepPicture.tsx')
    .then(({ showStepPictures }) => showStepPictures(pages))
    .catch(() => {
      for (const place of document.querySelectorAll('.q-step-picture')) place.remove();
    });
}

function fillChapter(): void {
  const { lab, name, page } = decided.quorateOpening.opening;
  openedLab = lab;
  for (const [at, one] of pages.entries()) {
    for (const choice of one.querySelectorAll<HTMLElement>('.predict')) {
      connectStepPrediction(choice, at);
    }
  }
  const separate = name === lab ? undefined : { lab, name };
  frame.setSteps(pages.map(toStep), { at: outlines.indexOf(page!), separate, keepsVisits: true });
}

/** Returns true if the page's cluster needs another document, which it then opens. */
function leaveFor(page: HTMLElement): boolean {
  if (isInOpenedLab(page)) return false;
  if (!labSwitch.inPlace?.(page)) {
    carryInput(urlOf(page));
    location.assign(urlOf(page));
    return true;
  }
  openedLab = labOf(page);
  openedQuery = location.search;
  frame.closeRun();
  return false;
}

function recordShownPage(): void {
  if (!location.hash) history.replaceState(history.state, '', urlOf(shownPage()));
}

/** A shared lab takes up the URL's fragment, so a reload finds its page in the history entry. */
function recordSharedPage(): void {
  if (parseFragment(location.hash).link === undefined) return;
  history.replaceState({ ...history.state, sharedPage: outlines[frame.at]!.anchors[0] }, '');
}

/**
 * Closing the sheet goes back to the history entry of the page that it was opened from. If the lab
 * has turned the page since, as Start over does, that entry has to follow.
 */
function keepPageTurnedInSheet(): void {
  const addressed = findAddressedPage();
  const isOwnEntry = readIsTurned() !== undefined && location.search === openedQuery;
  if (!isOwnEntry || namesRun(location.hash) || !addressed || addressed === shownPage()) return;
  history.replaceState({ ...history.state, isTurned: true }, '', urlOf(shownPage()));
  requestAnimationFrame(() => scrollTo({ top: 0, behavior: 'instant' }));
}

export function goToPage(page: HTMLElement | undefined): void {
  if (page) selectStep(pages.indexOf(page), 'jump');
}

/** If a phone's lab covers the text, this waits until the reader is back. */
function scrollToExplanation(): void {
  isExplanationUnseen = isSheetOpen() && isNarrow();
  if (isExplanationUnseen) return;
  const page = shownPage();
  foldOf(page)?.foldIntroduction(true);
  if (!isNarrow()) return fitExplanation(page);
  const parts = [...page.querySelectorAll<HTMLElement>('.verdict, .q-checklist')];
  scrollToEnd(page, parts.find(({ offsetParent }) => offsetParent) ?? page);
  // Tasks that have the focus stay open, and may fill the pane.
  const point = page.querySelector('.q-point');
  if (point) scrollToEnd(point, point, TASK_GAP_PX);
}

/** For a task that has become the current one, or has new advice. */
export function scrollToTask(task: Element): void {
  // A lab that's restored for the pictures mustn't pull the reader away from the text.
  if (isNarrow() && !hasSeenSheet) return;
  const isTextShown = !(isSheetOpen() && isNarrow());
  if (isTextShown && shownPage().contains(task)) scrollToEnd(task, task, TASK_GAP_PX);
}

/** Scrolls down to the end of `element`, but keeps `kept` below the frame's head. */
function scrollToEnd(element: Element, kept: Element, gapPx = 0): void {
  const [head, foot] = [findPart('head'), findPart('foot')];
  const hidden = element.getBoundingClientRect().bottom - foot.getBoundingClientRect().top + gapPx;
  const room = kept.getBoundingClientRect().top - head.getBoundingClientRect().bottom;
  scrollBy({ top: Math.max(0, Math.min(hidden, room - VERDICT_MARGIN_PX)) });
}

function toStep(page: HTMLElement, at: number): ChapterStep {
  const { opening } = decided.quorateOpening;
  const { id: anchor, textContent: title } = page.querySelector('h2')!;
  const outline = outlines[at]!;
  const isOpened = outline === opening.page && outline.lab !== undefined;
  return {
    title,
    anchor,
    id: outline.step,
    lab: isOpened ? opening.lab : choosePageLab(outline, location.pathname),
    original: opening.areRepeatsOptional ? outline.original : undefined,
    quiz: [...page.querySelectorAll('q-choice.quiz')].map(questionOf),
  };
}

/** Whether the stepper wrote the URL's fragment itself. Undefined for a new history entry. */
function readIsTurned(): boolean | undefined {
  return (history.state as { isTurned?: boolean } | null)?.isTurned;
}

function isFromThisChapter(): boolean {
  return withoutArticle(document.referrer.split('?')[0]!) === location.origin + location.pathname;
}

/**
 * Someone who follows a link to a heading came for its text, so they get the explanation too. If it
 * would answer an open prediction or solve Your turn, they have to ask, unless the link leads into
 * the explanation.
 */
function revealLinkedPage(page: HTMLElement): void {
  if (namesRun(location.hash)) return;
  const target = document.getElementById(location.hash.slice(1));
  const at = pages.indexOf(page);
  const isPuzzle = 'unguided' in page.dataset || stepOf(page) === 'your-turn';
  const isSpoiler =
    (isPuzzle || frame.waitingAt(at).length > 0) && page.querySelector('.q-why') !== null;
  if (!isSpoiler || target?.closest('.q-why')) frame.reveal(at);
  const fold = target?.closest('details');
  if (!fold) return;
  fold.open = true;
  // Turning to its page scrolls to the top first.
  requestAnimationFrame(() => scrollToEnd(fold, fold, TASK_GAP_PX));
}

function followFragment(): void {
  const page = findAddressedPage();
  if (page === undefined) return;
  const isTurned = readIsTurned() ?? false;
  if (!isTurned) revealLinkedPage(page);
  if (isInOpenedLab(page)) return goToPage(page);
  history.replaceState({ isTurned }, '', urlOf(page, location.hash));
  location.reload();
}

function isInOpenedLab(page: HTMLElement): boolean {
  return (labOf(page) ?? openedLab) === openedLab;
}

function findAddressedPage(): HTMLElement | undefined {
  const target = document.getElementById(location.hash.slice(1));
  return pages.find((page) => page.contains(target));
}

function handleClick({ target }: MouseEvent): void {
  const clicked = target as Element;
  const page = clicked.closest<HTMLElement>('.q-page');
  if (page === null) return;
  const at = pages.indexOf(page);
  if (clicked.closest('.q-repeat button')) {
    skip.landing = pages[at + countSkipped(at)];
    return goToPage(skip.landing);
  }
  if (clicked.closest('.q-reveal button')) {
    frame.reveal(at);
    page.querySelector<HTMLElement>('.q-why')!.focus();
  }
}

function drawPages(): void {
  for (const [at, page] of pages.entries()) {
    page.toggleAttribute('data-shown', at === frame.at);
    page.toggleAttribute('data-revealed', frame.isRevealed(at));
    // A phone shows the static list until the lab is opened.
    for (const task of page.querySelectorAll('.q-checklist-static li')) {
      task.classList.toggle('is-done', frame.isTicked(at));
    }
    foldOf(page)?.setTicked(frame.isTicked(at));
    drawRepeatNote(at);
  }
}

function show(move?: TextScroll): void {
  const page = shownPage();
  isExplanationUnseen = false;
  page.style.minHeight = '';
  foldOf(page)?.foldIntroduction(false);
  if (page !== skip.landing) skip.landing = undefined;
  document.documentElement.toggleAttribute('data-page-without-lab', labOf(page) === undefined);
  // If this doesn't load, the frame still leads to the next page of the course.
  if (page === pages.at(-1)) import('./chapter-end.ts').catch(() => undefined);
  scrollTo({ top: 0, behavior: 'instant' });
  if (move === undefined) return;
  recordSharedPage();
  // A step link or a shared lab has to stay in the URL, for a reload to return to that run.
  if (!namesRun(location.hash) && findAddressedPage() !== page) {
    // The sheet keeps to one entry, so that one step back closes it.
    const write = isSheetOpen() ? 'replaceState' : 'pushState';
    history[write]({ ...history.state, isTurned: true }, '', urlOf(page));
  }
  // A reader who turns the page from the terminal keeps typing there.
  const staysInLab = labOf(page) !== undefined && document.activeElement?.closest('#lab');
  if (!staysInLab) focusText();
}
