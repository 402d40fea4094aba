// Writes the text that search reads, for the built site in the folder that's named, or in dist/.
import { readFileSync, writeFileSync } from 'node:fs';
import { withoutArticle } from '../../../src/curriculum/article-path.ts';
import { INDEX_FILE, type SearchDocument } from '../../../src/search/documents.ts';
import { urlOfFile, dist, listFiles } from '../built-site.mjs';
import { readBase } from '../site-base.mjs';
import { addLinkTexts } from './link-texts.ts';
import { readDocuments } from './page-documents.ts';

/** It ends in `/`. */
const [site = dist] = process.argv.slice(2);

function readSiteDocuments(): SearchDocument[] {
  const pages = new Map<string, string>();
  const articles = new Map<string, string>();
  for (const file of listFiles(site).filter((name) => name.endsWith('.html'))) {
    const address = urlOfFile(file);
    const chapter = withoutArticle(address);
    (chapter === address ? pages : articles).set(chapter, readFileSync(site + file, 'utf8'));
  }
  const documents = [...pages].flatMap(([url, html]) =>
    readDocuments(url, html, articles.get(url)),
  );
  const texts = [...pages].map(([url, html]) => articles.get(url) ?? html);
  return addLinkTexts(documents, texts, readBase());
}

writeFileSync(site + INDEX_FILE, JSON.stringify(readSiteDocuments()));
