// A component can't emit a file, so Figure.astro puts its SVG in a data URL, which also works in
// the dev server. After a build, this moves each one to diagrams/<page>/, which saves a page about
// 26 kB for each.
import { cpSync } from 'node:fs';
import { withoutArticle } from '../../../src/curriculum/article-path.ts';
import { currentSlugOf, mergedPages } from '../../../src/curriculum/merged-pages.ts';
import type { HtmlEditor } from '../../../src/ui/edit-html.ts';

const DATA_URL = 'data:image/svg+xml;base64,';

/**
 * @param path the page's, such as `quorum/index.html`
 * @returns the files that the page now links to, by their paths in the site
 */
export function extractDiagrams(page: HtmlEditor, path: string, base: string): Map<string, Buffer> {
  // An article shares its chapter's files.
  const folder = `diagrams/${withoutArticle(path.replace(/[^/]*$/, ''))}`;
  const files = new Map<string, Buffer>();
  for (const link of page.select('a[download]')) {
    const { download = '', href = '' } = link.attrs;
    if (!href.startsWith(DATA_URL) || !/^[\w-]+\.svg$/.test(download)) continue;
    const isTaken = files.has(folder + download);
    const name = isTaken ? download.replace('.', `-${files.size + 1}.`) : download;
    files.set(folder + name, Buffer.from(href.slice(DATA_URL.length), 'base64'));
    page.setAttribute(link, 'href', base + folder + name);
    page.setAttribute(link, 'download', name);
  }
  return files;
}

/** Wikis may show a merged page's diagram from its old URL. */
export function keepMergedDiagrams(folder: string): void {
  for (const [slug, { diagrams = [] }] of Object.entries(mergedPages)) {
    for (const name of diagrams) {
      cpSync(`${folder}/${currentSlugOf(slug)}/${name}.svg`, `${folder}/${slug}/${name}.svg`);
    }
  }
}
