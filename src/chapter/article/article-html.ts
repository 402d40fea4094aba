/* What the build does with an article's rendered text. */
import type { HTMLElement } from 'node-html-parser';
import { articlePathOf } from '../../curriculum/article-path.ts';
import { linkTo } from '../../link-to.ts';
import { readWords, type HtmlEditor } from '../../ui/edit-html.ts';

const WORDS_PER_MINUTE = 200;
const SECONDS_PER_FIGURE = 15;
const UNSEEN =
  'svg, script, style, template, details, span[hidden], span.sr-only, div[data-edition=page]';

/** Each article that this build has rendered, by its chapter's slug, for /print/ to reuse. */
export const renderedArticles = new Map<string, string>();

/** /print/ reuses an article's HTML, but has a still in place of a live demo. */
export function selectEdition(page: HtmlEditor, wanted: 'page' | 'print'): string {
  for (const edition of page.select('div[data-edition]')) {
    if (edition.getAttribute('data-edition') === wanted) page.unwrap(edition);
    else page.replace(edition, '');
  }
  return page.toString();
}

/** Leads a link to one of these chapters to its article, unless it asks for the lab. */
export function toArticleLink(href: string, chapters: readonly string[]): string {
  const [, path, anchor = ''] = /^([^#]*)(#(?!lab(?:=|$)).*)?$/.exec(href) ?? [];
  const slug = chapters.find((one) => linkTo(`/${one}/`) === path);
  return slug === undefined ? href : linkTo(articlePathOf(slug)) + anchor;
}

/** Counts what's on the page with its folds closed. */
export function countReadingMinutes(root: HTMLElement): number {
  const unseen = new Set(root.querySelectorAll(UNSEEN));
  const words = readWords(root, unseen).match(/\w\S*/g)?.length ?? 0;
  const figures = root.querySelectorAll('figure:not(div[data-edition=page] figure)').length;
  return Math.ceil(words / WORDS_PER_MINUTE + (figures * SECONDS_PER_FIGURE) / 60);
}
