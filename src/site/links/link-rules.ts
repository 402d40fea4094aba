/*
 * No link surprises a reader: one that leaves the site says so, and a page for reading never leads
 * into a lab without saying so. These rules edit a rendered page. styles/links.css draws the marks.
 */
import { toArticleLink } from '../../chapter/article/article-html.ts';
import { withoutArticle } from '../../curriculum/article-path.ts';
import { isAnswer } from '../../curriculum/chapters.ts';
import { parts } from '../../curriculum/parts.ts';
import { linkTo } from '../../link-to.ts';
import { readWords, type HtmlEditor } from '../../ui/edit-html.ts';

/** The slugs of the pages in content/ that have a lab. */
export interface LabPages {
  readonly all: readonly string[];
  readonly withArticle: readonly string[];
}

const SAYS_LAB = /\b(?:lab|playground)\b/i;
/** The labs that have no page in content/. */
const GENERATED_LAB = /^(?:incidents|rehearse|labs)\/./;

const readingPages = [
  'start',
  'rules',
  'glossary',
  'reference/choosing-a-topology',
  ...parts.flatMap(({ pages }) => (pages.includes('reference/components') ? pages : [])),
];

/** The essays, the quick answers, the articles, and the reference pages that explain. */
export function isForReading(slug: string): boolean {
  return readingPages.includes(slug) || isAnswer(slug) || withoutArticle(slug) !== slug;
}

/** The site's own links have no origin, because it doesn't know where it will be hosted. */
export function markExternalLinks(page: HtmlEditor): void {
  for (const link of page.select('a[href]')) {
    const { href = '', rel = '' } = link.attrs;
    if (!/^(?:https?:)?\/\//.test(href) || rel.startsWith('external')) continue;
    page.setAttribute(link, 'rel', `external ${rel}`.trim());
  }
}

/**
 * Leads each link to a chapter to that chapter's article, and labels any other link to a lab. A
 * link whose own words say "lab" or "playground" is left as it is.
 */
export function keepReading(page: HtmlEditor, labs: LabPages): void {
  for (const link of page.select('main a[href]')) {
    const href = link.getAttribute('href')!;
    if (!isLab(href, labs) || SAYS_LAB.test(readWords(link))) continue;
    const article = toArticleLink(href, labs.withArticle);
    if (article === href) page.setAttribute(link, 'data-to-lab', true);
    else page.setAttribute(link, 'href', article);
  }
}

function isLab(href: string, labs: LabPages): boolean {
  if (!href.startsWith(linkTo('/'))) return false;
  const slug = href.slice(linkTo('/').length).replace(/\/?(?:[?#].*)?$/, '');
  return labs.all.includes(slug) || GENERATED_LAB.test(slug);
}
