// Writes the text that search reads. Run this file to write it again for the site in dist/.
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { AstroIntegration } from 'astro';
import { INDEX_FILE, type SearchDocument } from '../../../src/search/documents.ts';
import { urlOfFile, dist, listFiles } from '../built-site.mjs';
import { readDocuments } from './page-documents.ts';

/** Must come before the integration that lists the site's files for offline use. */
export function searchIndex(): AstroIntegration {
  return {
    name: 'quorate:search-index',
    hooks: { 'astro:build:done': ({ dir }) => writeIndex(fileURLToPath(dir)) },
  };
}

/** @param site the built site's folder, ending in `/` */
export function readSiteDocuments(site: string): SearchDocument[] {
  return listFiles(site)
    .filter((file) => file.endsWith('.html'))
    .flatMap((file) => readDocuments(urlOfFile(file), readFileSync(site + file, 'utf8')));
}

function writeIndex(site: string): void {
  writeFileSync(site + INDEX_FILE, JSON.stringify(readSiteDocuments(site)));
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) writeIndex(dist);
