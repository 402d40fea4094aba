// A link's text describes its target in another page's words, often as a task: "recover from the
// surviving member". People search in such words too.
import { withoutArticle } from '../../../src/curriculum/article-path.ts';
import type { SearchDocument } from '../../../src/search/documents.ts';
import { addressBelow } from '../site-base.mjs';
import { parsePage } from './page-documents.ts';

/** In a page's sentences, which leaves out cards and navigation. */
const LINKS = '.sl-markdown-content :is(p, li, td):not(.q-byline, .q-section-links) > a[href^="/"]';

/**
 * Gives each document the texts of the links that lead to it.
 * @param pages the HTML of the indexed pages
 * @param base the site's base path
 */
export function addLinkTexts(
  documents: readonly SearchDocument[],
  pages: readonly string[],
  base: string,
): SearchDocument[] {
  // A glossary entry's links only repeat its term.
  const targets = documents.filter(({ kind }) => kind !== 'Glossary');
  const texts = new Map(targets.map(({ url }) => [url, new Set<string>()]));
  const links = pages.flatMap((html) => parsePage(html).querySelectorAll(LINKS));
  for (const link of links) {
    const { hash, pathname } = new URL(link.getAttribute('href')!, 'file:///');
    const page = withoutArticle(addressBelow(pathname, base) ?? '');
    const target = texts.get(page + hash) ?? texts.get(page);
    target?.add(link.text.replace(/\s+/g, ' ').trim().toLowerCase());
  }
  return documents.map((document) => {
    const linkTexts = [...(texts.get(document.url) ?? [])];
    return linkTexts.length === 0 ? document : { ...document, linkTexts };
  });
}
