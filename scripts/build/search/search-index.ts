// Writes the text that search reads. Run this file to write it again for the site in dist/.
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { withoutArticle } from '../../../src/curriculum/article-path.ts';
import { INDEX_FILE, type SearchDocument } from '../../../src/search/documents.ts';
import { urlOfFile, dist, listFiles } from '../built-site.mjs';
import { readDocuments } from './page-documents.ts';

/** @param site the built site's folder, ending in `/` */
export function readSiteDocuments(site: string): SearchDocument[] {
  const pages = new Map<string, string>();
  const articles = new Map<string, string>();
  for (const file of listFiles(site).filter((name) => name.endsWith('.html'))) {
    const address = urlOfFile(file);
    const chapter = withoutArticle(address);
    (chapter === address ? pages : articles).set(chapter, readFileSync(site + file, 'utf8'));
  }
  return [...pages].flatMap(([url, html]) => readDocuments(url, html, articles.get(url)));
}

export function writeIndex(site: string): void {
  writeFileSync(site + INDEX_FILE, JSON.stringify(readSiteDocuments(site)));
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) writeIndex(dist);
