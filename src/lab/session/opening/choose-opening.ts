/*
 * Decides what a visit opens, from the URL, the storage and the page's outline. It has no DOM, so
 * the script in the page's head can start the right worker before the body has arrived.
 *
 * An incident or a Markdown lab has only one lab to choose from, so it needs only choose-run.ts.
 */
import type { ProfileName } from '../../../../labs/host/protocol/protocol.ts';
import { parseClusterName, profileOf } from '../../../../labs/lessons/playground/cluster-name.ts';
import { hasPassed } from '../../../progress/passed-steps.ts';
import { readRunTicks, readTicks } from '../../../progress/ticks.ts';
import { readAnswers } from '../../../questions/answers.ts';
import { readStoredJson } from '../../../storage/stored.ts';
import { chooseRun, isSaved, nameRun, namesRun, parseFragment, type Run } from './choose-run.ts';
import type { Outline, OutlinePage } from './outline.ts';

/** Earlier releases stored this for a reader who chose to see chapters as one page. */
export const READING_MODE_KEY = 'quorate:reading-mode:1';

type Address = Pick<URL, 'hash' | 'pathname' | 'search'>;

interface Reading {
  /** The URL of the article, if that opens instead of the lab. */
  readonly article?: string;
  /** The reader asked for the lab, so the stored mode mustn't take them out of it on a reload. */
  readonly endsReadingMode?: boolean;
}

export interface Opening extends Run, Reading {
  readonly lab: string;
  readonly profile: ProfileName;
  /** One of the outline's pages, if it has any. */
  readonly page?: OutlinePage | undefined;
  /** False for an embed or a link to a lab or a step, whose author chose what the reader does. */
  readonly areRepeatsOptional?: boolean;
  /** The URL names a step, but the reader's own run opens there. */
  readonly isResumed?: boolean;
  readonly problem?: string | undefined;
}

/** @param leftAt for a shared lab, whose URL names no page: the one shown before a reload */
export function chooseOpening(
  outline: Outline,
  address: Address,
  referrer = '',
  leftAt?: string,
): Opening {
  const { hash, pathname, search } = address;
  const query = new URLSearchParams(search);
  if (outline.problems) return choosePlayground(outline, query, hash);
  const embed = query.get('embed');
  const isEmbedded = embed === 'lab' || embed === 'chapter';
  const areRepeatsOptional = !isEmbedded && !namesRun(hash);
  // An embedded lab hides the text, so a page without a lab would leave its frame blank.
  const pages = outline.pages.filter(({ lab }) => embed !== 'lab' || lab);
  const asked = findKey(outline.profiles, query.get('lab'));
  const named = asked ?? outline.lab;
  // A bare `?lab` asks for the lab rather than the article, and names none.
  const { link } = parseFragment(hash);
  const isNamed = Boolean(query.get('lab')) || link !== undefined;

  let page =
    link === undefined
      ? pages.find(({ anchors }) => anchors.includes(hash.slice(1)))
      : chooseSharedPage(pages, named, link, leftAt);
  if (page === undefined) {
    const candidates = pages.filter((one) => !isNamed || canShow(one, named));
    page = candidates[candidates.findLastIndex(isTicked) + 1] ?? candidates.at(-1) ?? pages[0];
    // The first page introduces the chapter, even if its experiment is a repeat.
    if (areRepeatsOptional && page !== pages[0]) page = findSkipLanding(pages, page!) ?? page;
  }
  const lab =
    !page?.lab || (asked && canShow(page, asked)) ? named : choosePageLab(page, pathname)!;
  const run = chooseRun(lab, hash, { steps: page && [page.step] });
  const isFromArticle = outline.article !== undefined && referrer.includes(outline.article);
  const reading = chooseReading(outline, address, isFromArticle);
  const opening = { ...run, ...reading, lab, profile: outline.profiles[lab]!, page };
  // A step link starts a separate run. To someone who left their own lab for the article, that
  // would look as if their work were gone.
  if (isFromArticle && run.step && isSaved(lab) && !isSaved(run.name)) {
    return { ...opening, ...chooseRun(lab, ''), areRepeatsOptional: !isEmbedded, isResumed: true };
  }
  return { ...opening, areRepeatsOptional };
}

/** A shared lab has its own ticks, so the reader's say nothing about where it is. */
function chooseSharedPage(
  pages: readonly OutlinePage[],
  lab: string,
  link: string,
  leftAt: string | undefined,
): OutlinePage | undefined {
  const left = pages.find(({ anchors }) => leftAt !== undefined && anchors.includes(leftAt));
  if (left && (!left.lab || canShow(left, lab))) return left;

  const ticks = readRunTicks(nameRun(lab, { link })) ?? [];
  const own = pages.filter((page) => canShow(page, lab));
  return own[own.findLastIndex(({ step }) => ticks.includes(step!)) + 1] ?? own.at(-1);
}

function chooseReading(outline: Outline, address: Address, isFromArticle: boolean): Reading {
  const { hash, search } = address;
  const { article, profiles } = outline;
  if (article === undefined) return {};
  const query = new URLSearchParams(search);
  if (!query.has('read')) {
    const isStored = readStoredJson(READING_MODE_KEY) === 'one-page';
    if (!isStored || query.has('embed') || query.has('present')) return {};
    if (query.has('lab') || namesRun(hash) || isFromArticle) return { endsReadingMode: true };
    if (Object.keys(profiles).some(isSaved)) return {};
  }
  query.delete('read');
  const rest = String(query);
  return { article: article + (rest && `?${rest}`) + hash };
}

function choosePlayground(outline: Outline, query: URLSearchParams, hash: string): Opening {
  const { problems = {}, profiles } = outline;
  const problem = findKey(problems, query.get('problem'));
  const topology = (problem ? problems[problem] : query.get('topology')) ?? '';
  const size = parseClusterName(topology);
  const asked = `playground/${topology}`;
  const lab = size || asked in profiles ? asked : outline.lab;
  const run = chooseRun(lab, hash, { problem, steps: [] });
  return { ...run, lab, profile: profiles[lab] ?? profileOf(size!), problem };
}

/** A page's lab, unless the URL names another. A design that has passed stays selected. */
export function choosePageLab(page: OutlinePage, pathname: string): string | undefined {
  const { designs, lab } = page;
  if (designs === undefined || isTicked(page)) return lab;
  const answer = readAnswers(designs.question, pathname).at(-1);
  return Object.keys(designs.answers).find((one) => designs.answers[one] === answer) ?? lab;
}

export function canShow(page: OutlinePage, lab: string): boolean {
  return page.lab === lab || page.designs?.answers[lab] !== undefined;
}

/** The first later page that isn't a repeat for this reader. Undefined if there's no skip. */
export function findSkipLanding(
  pages: readonly OutlinePage[],
  from: OutlinePage,
): OutlinePage | undefined {
  if (!hasPassed(from.original)) return undefined;
  const landing = pages.slice(pages.indexOf(from) + 1).find(({ original }) => !hasPassed(original));
  return landing?.isMidExperiment ? undefined : landing;
}

function isTicked({ lab, step }: OutlinePage): boolean {
  return lab !== undefined && readTicks(lab).includes(step!);
}

function findKey(table: object, key: string | null): string | undefined {
  return Object.keys(table).find((one) => one === key);
}
